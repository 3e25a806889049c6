package dev.tasuki.activities.probe;

import com.google.common.base.Throwables;
import dev.tasuki.activities.outbound.KnownSecrets;
import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.ProxyRefusal;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.PortUnreachableException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;

/** Sanitizes, masks and truncates text from probed servers. */
final class ProbeText {
  static final int LINE = 512;
  static final String TIMED_OUT = "timed out";

  private ProbeText() {}

  /**
   * Without control characters, the secret that was sent (if not empty), and what looks like a
   * credential.
   */
  static String of(String text, String secret, int most) {
    String masked =
        new KnownSecrets(List.of(secret)).removedFrom(OutsideText.lines(text, Integer.MAX_VALUE));
    return ShortText.of(Masks.over(masked), most);
  }

  static String line(String text) {
    return OutsideText.line(text, LINE);
  }

  /** Why there was no answer. */
  static String error(Exception failure, String secret) {
    if (ProxyRefusal.in(failure).isPresent()) {
      return CauseText.of(failure).english();
    }
    List<Throwable> causes = Throwables.getCausalChain(failure);
    for (Throwable cause : causes) {
      if (cause instanceof InterruptedIOException || cause instanceof TimeoutException) {
        return TIMED_OUT;
      }
      if (cause instanceof UnknownHostException) {
        return "the name does not resolve";
      }
      if (cause instanceof ConnectException || cause instanceof PortUnreachableException) {
        return "connection refused";
      }
    }
    Throwable root = causes.getLast();
    return line(
        of(
            Objects.requireNonNullElse(root.getMessage(), root.getClass().getSimpleName()),
            secret,
            LINE));
  }
}
