package dev.tasuki.e2e.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The service of the example plug-in, with a log of its changes and with faults. Workers reach it
 * as their proxy: an approval is bound to the plug-in's URL, which must not depend on a free port.
 */
final class FlagService implements AutoCloseable {
  private static final String COLLEAGUE = "colleague";

  /** One write to a flag. */
  record Change(String flag, boolean on, String comment) {}

  /** What happens to one request. */
  enum Fault {
    NONE,
    REFUSED,
    /** It has no effect. A colleague then writes the flag, so that no probe can tell. */
    LOST_BEFORE,
    /** The same, but it has taken effect. */
    LOST_AFTER,
    /** It takes effect, and is never answered. */
    HANGS
  }

  private final List<Change> changes;
  private final Map<String, Fault> faults = new HashMap<>();
  private final HttpServer server;

  FlagService(List<Change> earlier) throws IOException {
    changes = new ArrayList<>(earlier);
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/flag/", this::handle);
    server.start();
  }

  /** The lines of {@code tasuki.yml} that load the plug-in. */
  String settings() {
    return """
    plugins:
      folder: plugins
      flags:
        settings: { url: "http://flags.test" }
        secrets: { token: "file:${secrets}/alert-token" }
    outbound: { proxy: "http://127.0.0.1:%d", no-proxy: [127.0.0.1, localhost] }
    """
        .formatted(server.getAddress().getPort());
  }

  /** Applies to the next request that gives the flag this value. */
  synchronized void fail(String flag, boolean on, Fault fault) {
    faults.put(flag + on, fault);
  }

  synchronized void colleagueTurnsOn(String flag) {
    changes.add(new Change(flag, true, COLLEAGUE));
  }

  synchronized List<Change> changes() {
    return List.copyOf(changes);
  }

  /** The writes to a flag, such as "on colleague off". */
  String history(String flag) {
    return String.join(
        " ",
        changesOf(flag).stream()
            .map(it -> it.comment().equals(COLLEAGUE) ? COLLEAGUE : it.on() ? "on" : "off")
            .toList());
  }

  private List<Change> changesOf(String flag) {
    return changes().stream().filter(change -> change.flag().equals(flag)).toList();
  }

  private synchronized void handle(HttpExchange exchange) throws IOException {
    String flag = exchange.getRequestURI().getPath().substring("/flag/".length());
    if (exchange.getRequestMethod().equals("GET")) {
      answer(exchange, 200, flag);
      return;
    }
    String text = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    JsonNode body = Json.read(text, JsonNode.class);
    Change change = new Change(flag, body.path("on").asBoolean(), body.path("comment").asText());
    Fault fault = Optional.ofNullable(faults.remove(flag + change.on())).orElse(Fault.NONE);
    if (fault != Fault.REFUSED && fault != Fault.LOST_BEFORE) {
      changes.add(change);
    }
    switch (fault) {
      case NONE -> answer(exchange, 200, flag);
      case REFUSED -> answer(exchange, 403, flag);
      case LOST_BEFORE, LOST_AFTER -> {
        colleagueTurnsOn(flag);
        answer(exchange, 504, flag);
      }
      case HANGS -> {}
    }
  }

  private void answer(HttpExchange exchange, int status, String flag) throws IOException {
    List<Change> all = changesOf(flag);
    Change last = all.isEmpty() ? new Change(flag, false, "") : all.getLast();
    String body =
        Json.write(Map.of("on", last.on(), "version", all.size(), "comment", last.comment()));
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
