package dev.tasuki.e2e.failover;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/**
 * The API that runs change, outside both regions. A repeated page or token has no effect, as at
 * PagerDuty and in an API with idempotency keys. Every other request has one.
 */
final class Books implements AutoCloseable {
  private final HttpServer server;
  private final List<String> effects = new CopyOnWriteArrayList<>();
  private final Set<String> keys = ConcurrentHashMap.newKeySet();
  private final Map<String, Instant> firstAsked = new ConcurrentHashMap<>();

  /** Completes with whether the requests that wait for it take effect. */
  private volatile CompletableFuture<Boolean> beforeEffect =
      CompletableFuture.completedFuture(true);

  Books() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::answer);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Makes changes wait until {@link #release}. */
  void hold() {
    beforeEffect = new CompletableFuture<>();
  }

  void release(boolean withEffect) {
    CompletableFuture<Boolean> waiting = beforeEffect;
    beforeEffect = CompletableFuture.completedFuture(true);
    waiting.complete(withEffect);
  }

  long effects(String entry) {
    return effects.stream().filter(entry::equals).count();
  }

  Optional<Instant> firstAsked(String entry) {
    return Optional.ofNullable(firstAsked.get(entry));
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      boolean page = path.equals("/v2/enqueue");
      String entry =
          page
              ? Json.read(body, JsonNode.class).path("dedup_key").asText()
              : path.substring(path.lastIndexOf('/') + 1);
      if (exchange.getRequestMethod().equals("GET")) {
        if (entry.endsWith("-look")) {
          firstAsked.putIfAbsent(entry, Instant.now());
        }
        String pages = entry.endsWith("-large") ? incompressible() : "";
        send(exchange, 200, Json.write(Map.of("written", effects.contains(entry), "pages", pages)));
        return;
      }
      CompletableFuture<Boolean> mayAct = beforeEffect;
      firstAsked.putIfAbsent(entry, Instant.now());
      if (!mayAct.join()) {
        return;
      }
      String key = page ? entry : exchange.getRequestHeaders().getFirst("Idempotency-Key");
      if (key == null || keys.add(key)) {
        effects.add(entry);
      }
      send(
          exchange,
          page ? 202 : 200,
          Json.write(Map.of("status", "success", "dedup_key", entry, "written", true)));
    }
  }

  /** So large that a run keeps it in the payload store. */
  private static String incompressible() {
    return new Random(1).ints(40_000).mapToObj(Integer::toString).collect(Collectors.joining(" "));
  }

  private static void send(HttpExchange exchange, int status, String json) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(status, 0);
    exchange.getResponseBody().write(json.getBytes(UTF_8));
  }

  @Override
  public void close() {
    release(false);
    server.stop(0);
  }
}
