package com.example.actions;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A flag service for tests. It needs only the JDK, so {@code java FILE [PORT]} also runs it. */
public final class FakeFlagService implements AutoCloseable {
  static final String TOKEN = "example-token";
  private static final Pattern ON = Pattern.compile("\"on\": ?(true|false)");
  private static final Pattern COMMENT = Pattern.compile("\"comment\": ?\"([^\"\\\\]*)\"");

  record State(boolean on, int version, String comment) {}

  private final Map<String, State> states = new TreeMap<>();
  private final HttpServer server;

  FakeFlagService(int port) throws IOException {
    reset();
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.createContext("/flag/", this::handle);
    server.start();
  }

  public static void main(String[] arguments) throws IOException {
    int port = arguments.length == 0 ? 8765 : Integer.parseInt(arguments[0]);
    System.out.println("The flag service listens at " + new FakeFlagService(port).url());
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  synchronized void reset() {
    states.put("checkout", new State(false, 0, ""));
    states.put("search", new State(false, 0, ""));
  }

  synchronized State state(String flag) {
    return states.get(flag);
  }

  private synchronized void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String flag = exchange.getRequestURI().getPath().substring("/flag/".length());
      int status = perform(exchange, flag);
      if (status != 200) {
        exchange.sendResponseHeaders(status, -1);
        return;
      }
      State state = state(flag);
      String json =
          "{\"on\":%s,\"version\":%s,\"comment\":\"%s\"}\n"
              .formatted(state.on(), state.version(), state.comment());
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(json.getBytes(UTF_8));
    }
  }

  private int perform(HttpExchange exchange, String flag) throws IOException {
    if (!("Bearer " + TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
      return 401;
    }
    if (!states.containsKey(flag)) {
      return 404;
    }
    return switch (exchange.getRequestMethod()) {
      case "GET" -> 200;
      case "PUT" -> put(flag, new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      default -> 405;
    };
  }

  private int put(String flag, String body) {
    Matcher on = ON.matcher(body);
    Matcher comment = COMMENT.matcher(body);
    if (!on.find() || !comment.find()) {
      return 400;
    }
    int version = state(flag).version() + 1;
    states.put(flag, new State(Boolean.parseBoolean(on.group(1)), version, comment.group(1)));
    return 200;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
