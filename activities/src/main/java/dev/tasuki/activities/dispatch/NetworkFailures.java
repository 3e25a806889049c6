package dev.tasuki.activities.dispatch;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.ProxyRefusal;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** Classifies the network exceptions common to all clients. */
public final class NetworkFailures implements FailureReader {
  private static final int DEPTH = 12;

  @Override
  public Optional<TargetFailure> read(Throwable thrown) {
    Optional<ProxyRefusal> refusal = ProxyRefusal.in(thrown);
    if (refusal.isPresent()) {
      return Optional.of(new TargetFailure.Unsent(refusal.get().withAdvice()));
    }
    Throwable cause = thrown;
    boolean network = false;
    for (int depth = 0; cause != null && depth < DEPTH; depth++, cause = cause.getCause()) {
      if (neverLeft(cause)) {
        return Optional.of(
            new TargetFailure.Unsent(Text.of("network.unsent", CauseText.of(cause))));
      }
      if (cause instanceof CertificateException) {
        return Optional.of(new TargetFailure.Unsent(Text.of("network.untrusted")));
      }
      network |= cause instanceof IOException || cause instanceof TimeoutException;
    }
    return network
        ? Optional.of(
            new TargetFailure.Unanswered(Text.of("network.unanswered", CauseText.of(thrown))))
        : Optional.empty();
  }

  private static boolean neverLeft(Throwable cause) {
    return cause instanceof ConnectException
        || cause instanceof HttpConnectTimeoutException
        || cause instanceof UnknownHostException
        || cause instanceof NoRouteToHostException
        || cause instanceof UnresolvedAddressException;
  }
}
