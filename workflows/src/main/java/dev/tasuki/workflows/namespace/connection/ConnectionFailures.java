package dev.tasuki.workflows.namespace.connection;

import com.google.common.base.Throwables;
import dev.tasuki.configuration.temporal.TemporalAccess.Tls;
import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.handler.proxy.HttpProxyHandler.HttpProxyConnectException;
import io.grpc.netty.shaded.io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;

/**
 * Says in one line why TLS, a proxy or the credentials made a call fail. The line becomes the cause
 * of the call's status, whose code stays, so every caller can show it and retries as before.
 */
public final class ConnectionFailures {
  /** How gRPC describes an answer that is not gRPC. */
  private static final Pattern HTTP_STATUS = Pattern.compile("HTTP status code ([3-5][0-9]{2})");

  private final TemporalSettings place;

  /** What is wrong, and what to do. */
  public record Explanation(Text problem, Text fix) {}

  ConnectionFailures(TemporalSettings place) {
    this.place = place;
  }

  /** Of a call through a {@link TemporalConnection}; absent if only its code is known. */
  public static Optional<Explanation> of(Status status) {
    return status.getCause() instanceof RunbookException ours && ours.text().parts().size() == 2
        ? Optional.of(
            new Explanation(ours.text().parts().getFirst(), ours.text().parts().getLast()))
        : Optional.empty();
  }

  Status explained(Status status) {
    Throwable cause = status.getCause();
    Optional<Explanation> found =
        ofWebServer(status)
            .or(() ->
                switch (status.getCode()) {
                  case PERMISSION_DENIED, UNAUTHENTICATED -> Optional.of(denied());
                  case UNAVAILABLE, UNKNOWN, INTERNAL ->
                      cause == null ? Optional.empty() : ofCauses(Throwables.getCausalChain(cause));
                  default -> Optional.<Explanation>empty();
                });
    if (found.isEmpty()) {
      return status;
    }
    Text line = Text.join("; ", List.of(found.get().problem(), found.get().fix()));
    return status.withCause(
        cause == null
            ? new RunbookException(RunbookError.TEMPORAL_UNREACHABLE, line)
            : new RunbookException(RunbookError.TEMPORAL_UNREACHABLE, line, cause));
  }

  /**
   * A proxy such as nginx completes the handshake, and then refuses a client certificate with a web
   * page.
   */
  private Optional<Explanation> ofWebServer(Status status) {
    Matcher answered = HTTP_STATUS.matcher(Objects.requireNonNullElse(status.getDescription(), ""));
    if (!answered.find()) {
      return Optional.empty();
    }
    String code = answered.group(1);
    if (!Set.of("400", "495", "496").contains(code)) {
      return code.matches("40[13]")
          ? Optional.empty()
          : explanation(
              Text.of("temporal.web-server", place.address(), code),
              Text.of("temporal.web-server.fix"));
    }
    return Optional.of(
        place
            .access()
            .tls()
            .flatMap(Tls::client)
            .map(own ->
                new Explanation(
                    Text.of(
                        "temporal.web-server.certificate",
                        place.address(),
                        code,
                        own.certificate().where()),
                    Text.of("temporal.certificate-refused.fix")))
            .orElseGet(() ->
                new Explanation(
                    Text.of("temporal.web-server", place.address(), code),
                    Text.of("temporal.certificate-needed.fix"))));
  }

  private Explanation denied() {
    return place
        .access()
        .apiKey()
        .map(key ->
            new Explanation(
                Text.of(
                    "temporal.api-key-refused", place.address(), key.where(), place.namespace()),
                Text.of("temporal.api-key-refused.fix")))
        .orElseGet(() ->
            new Explanation(
                Text.of("temporal.denied", place.address(), place.namespace()),
                Text.of("temporal.denied.fix", place.namespace())));
  }

  private Optional<Explanation> ofCauses(List<Throwable> causes) {
    return first(causes, RunbookException.class)
        .map(ours ->
            new Explanation(
                Text.of("temporal.cannot-connect", place.address(), ours.text()),
                Text.of("temporal.cannot-connect.fix")))
        .or(() ->
            first(causes, HttpProxyConnectException.class)
                .map(refusal ->
                    new Explanation(
                        Text.of("temporal.proxy", place.address(), httpStatus(refusal)),
                        Text.of("temporal.proxy.fix"))))
        .or(() -> place.access().tls().flatMap(tls -> ofHandshake(tls, causes)));
  }

  /** Netty ends its message with the proxy's status line. */
  private static Text httpStatus(HttpProxyConnectException refusal) {
    return outside(String.valueOf(refusal.getMessage()).replaceFirst("(?s).*status: ", ""));
  }

  private Optional<Explanation> ofHandshake(Tls tls, List<Throwable> causes) {
    String address = place.address();
    if (has(causes, CertificateExpiredException.class)
        || has(causes, CertificateNotYetValidException.class)) {
      return explanation(
          Text.of("temporal.server-expired", address), Text.of("temporal.server-expired.fix"));
    }
    if (has(causes, CertPathBuilderException.class)
        || has(causes, CertPathValidatorException.class)) {
      return explanation(
          tls.authority()
              .map(own -> Text.of("temporal.untrusted", address, own.where()))
              .orElseGet(() -> Text.of("temporal.untrusted-by-default", address)),
          Text.of("temporal.untrusted.fix"));
    }
    if (has(causes, CertificateException.class)) {
      String name = tls.serverName().orElseGet(() -> address.replaceFirst(":\\d+$", ""));
      return explanation(
          Text.of("temporal.other-name", address, name), Text.of("temporal.other-name.fix"));
    }
    if (has(causes, NotSslRecordException.class)) {
      return explanation(Text.of("temporal.no-tls", address), Text.of("temporal.no-tls.fix"));
    }
    return first(causes, SSLHandshakeException.class)
        .map(alert -> refusedBy(tls, outside(String.valueOf(alert.getMessage()))));
  }

  private Explanation refusedBy(Tls tls, Text alert) {
    return tls.client()
        .map(own ->
            new Explanation(
                Text.of(
                    "temporal.certificate-refused",
                    place.address(),
                    own.certificate().where(),
                    alert),
                Text.of("temporal.certificate-refused.fix")))
        .orElseGet(() ->
            new Explanation(
                Text.of("temporal.certificate-needed", place.address(), alert),
                Text.of("temporal.certificate-needed.fix")));
  }

  private static Text outside(String words) {
    return Text.literal(words.replaceAll("[^ -~]", " ")).cut(120);
  }

  private static Optional<Explanation> explanation(Text problem, Text fix) {
    return Optional.of(new Explanation(problem, fix));
  }

  private static boolean has(List<Throwable> causes, Class<? extends Throwable> type) {
    return first(causes, type).isPresent();
  }

  private static <T> Optional<T> first(List<Throwable> causes, Class<T> type) {
    return causes.stream().filter(type::isInstance).map(type::cast).findFirst();
  }
}
