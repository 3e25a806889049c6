package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.tasuki.processes.Await;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Takes spans as OTLP over HTTP defines them, and only with its key. */
public final class TraceReceiver implements AutoCloseable {
  private static final String KEY = "key-of-the-collector";

  private final List<Span> spans = new CopyOnWriteArrayList<>();
  private final HttpServer server;

  public TraceReceiver() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/v1/traces",
        exchange -> {
          try (exchange) {
            if (!KEY.equals(exchange.getRequestHeaders().getFirst("x-api-key"))) {
              exchange.sendResponseHeaders(401, -1);
              return;
            }
            ExportTraceServiceRequest.parseFrom(exchange.getRequestBody())
                .getResourceSpansList()
                .stream()
                .flatMap(resource -> resource.getScopeSpansList().stream())
                .forEach(scope -> spans.addAll(scope.getSpansList()));
            exchange.sendResponseHeaders(200, -1);
          }
        });
    server.start();
  }

  /** The section of tasuki.yml for JSON logs and for this receiver. */
  public String settings(Path folder) throws IOException {
    return "telemetry: { logs: json, traces: { endpoint: 'http://localhost:%d', secret-headers: { x-api-key: 'file:%s' } } }\n"
        .formatted(
            server.getAddress().getPort(),
            Files.writeString(Files.createTempFile(folder, "traces", ".key"), KEY + "\n"));
  }

  /**
   * The spans from the root of its trace down to the first change, once a run with an approval has
   * come. A run sends them at its end, after it has watched the fix for five minutes by default.
   */
  public List<Span> awaitPathToAChange() {
    assertThat(
            Await.until(
                Duration.ofMinutes(15),
                () -> spans.stream().anyMatch(span -> span.getEventsCount() > 0)))
        .isTrue();
    assertThat(spans).allMatch(span -> span.getStartTimeUnixNano() <= span.getEndTimeUnixNano());
    List<Span> path = new ArrayList<>();
    path.add(spans.stream().filter(TraceReceiver::isAChange).findFirst().orElseThrow());
    while (!path.getFirst().getParentSpanId().isEmpty()) {
      Span child = path.getFirst();
      path.addFirst(
          spans.stream()
              .filter(span ->
                  span.getTraceId().equals(child.getTraceId())
                      && span.getSpanId().equals(child.getParentSpanId()))
              .findFirst()
              .orElseThrow(() -> new AssertionError("no parent of " + child)));
    }
    return path;
  }

  private static boolean isAChange(Span span) {
    return span.getAttributesList().stream()
        .anyMatch(it -> it.getKey().equals("tasuki.changed") && it.getValue().getBoolValue());
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
