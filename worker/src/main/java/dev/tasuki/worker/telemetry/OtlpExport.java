package dev.tasuki.worker.telemetry;

import dev.tasuki.configuration.TelemetrySettings;
import dev.tasuki.configuration.outbound.Authorities;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.common.export.ProxyOptions;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import java.net.URI;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * Exports spans to the team's collector, using the proxy and certificate authorities of {@code
 * outbound}.
 */
final class OtlpExport {
  private static final int MOST_WAITING = 10_000;

  private OtlpExport() {}

  static SpanProcessor to(TelemetrySettings.Traces receiver, Outbound outbound, Secrets secrets) {
    // The exporter reports its failures through Java's own logging.
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
    return BatchSpanProcessor.builder(
            OtlpHttpSpanExporter.builder()
                .setEndpoint(receiver.url())
                .setProxy(ProxyOptions.create(outbound.selector()))
                .setSslContext(Authorities.context(outbound.trust()), outbound.trust())
                .setHeaders(() -> headers(receiver, outbound, secrets))
                .build())
        .setMaxQueueSize(MOST_WAITING)
        .build();
  }

  /** They are read for each request, so that they can be rotated. */
  private static Map<String, String> headers(
      TelemetrySettings.Traces receiver, Outbound outbound, Secrets secrets) {
    Map<String, String> headers = new TreeMap<>();
    receiver
        .headers()
        .forEach((name, secret) -> {
          String value = secrets.find(secret);
          // Java's client would quote such a value in its exception.
          if (!value.matches("[ -~]+")) {
            throw new IllegalArgumentException(
                "the secret of the header " + name + " is not one line of ASCII");
          }
          headers.put(name, value);
        });
    if (outbound.proxyFor(URI.create(receiver.url())).isPresent()) {
      outbound.proxyAuthorization().ifPresent(login -> headers.put("Proxy-Authorization", login));
    }
    return headers;
  }
}
