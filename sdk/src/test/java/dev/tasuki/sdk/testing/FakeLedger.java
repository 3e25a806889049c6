package dev.tasuki.sdk.testing;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.tasuki.sdk.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** An account behind a real HTTP server. A booking has a mark, which can be an idempotency key. */
final class FakeLedger implements AutoCloseable {
  private final HttpServer server;
  private final Map<String, String> receipts = new HashMap<>();
  private long balance;
  private long writes;

  FakeLedger() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::handle);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  synchronized void reset() {
    balance = 100;
    receipts.clear();
  }

  synchronized long balance() {
    return balance;
  }

  synchronized long writes() {
    return writes;
  }

  synchronized String add(long amount, String mark) {
    balance += amount;
    writes++;
    String receipt = UUID.randomUUID().toString();
    receipts.put(mark, receipt);
    return receipt;
  }

  private synchronized void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      Object answer = null;
      if (exchange.getRequestMethod().equals("GET")) {
        answer = path.equals("/balance") ? balance : receipts.get(path.substring(1));
      } else if ("application/json".equals(exchange.getRequestHeaders().getFirst("Content-Type"))) {
        Json body =
            Json.parse(
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        long amount = body.get("amount").asLong();
        String mark = body.get("mark").asString();
        answer =
            switch (path) {
              case "/add" -> add(amount, mark);
              case "/set" -> add(amount - balance, mark);
              case "/once" -> receipts.containsKey(mark) ? receipts.get(mark) : add(amount, mark);
              default -> null;
            };
      }
      exchange.sendResponseHeaders(answer == null ? 404 : 200, 0);
      exchange.getResponseBody().write(Json.of(answer).toString().getBytes(StandardCharsets.UTF_8));
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
