package dev.tasuki.activities.script.ssh;

import com.google.common.base.Throwables;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/**
 * Everything that a connection rests on. Only an equal route may reuse a connection, so a rotated
 * key or a revoked host key takes effect at once.
 */
record SshRoute(HostKeys hostKeys, LoginKey key, Optional<SshRoute> jump) {
  SshEndpoint host() {
    return hostKeys.host();
  }

  String user() {
    return key.login().user();
  }

  /** The error of a connection that failed before a program was sent. */
  RunbookException unreachable(IOException cause) {
    Text why = reason(cause);
    return new RunbookException(
        RunbookError.TARGET_UNSENT,
        jump.map(through ->
                Text.of("ssh.unreachable.jump", host().name(), through.host().name(), why))
            .orElseGet(() -> Text.of("ssh.unreachable", host().name(), why)),
        cause);
  }

  static Text reason(IOException cause) {
    List<Throwable> causes = Throwables.getCausalChain(cause);
    if (causes.stream()
        .anyMatch(
            one -> one instanceof TimeoutException || one instanceof SocketTimeoutException)) {
      return Text.of("failure.timeout");
    }
    Throwable root = causes.getLast();
    return root instanceof SocketException || root instanceof UnknownHostException
        ? CauseText.of(root)
        : Text.of("ssh.closed");
  }
}
