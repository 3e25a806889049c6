package dev.tasuki.values.problem;

import dev.tasuki.values.error.Explained;
import dev.tasuki.values.message.Text;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/**
 * Why an operation on a file or a connection failed, in a few words for users. The message of an
 * exception may quote a file's content or an address with a token, so only the operating system's
 * own reason is ever repeated.
 */
public final class CauseText {
  private static final int DEPTH = 12;

  private CauseText() {}

  /** By the deepest cause of a known type; if there is none, the name of the deepest type. */
  public static Text of(Throwable thrown) {
    Optional<ProxyRefusal> refusal = ProxyRefusal.in(thrown);
    if (refusal.isPresent()) {
      return refusal.get().text();
    }
    if (isTimeout(thrown)) {
      return Text.of("failure.timeout");
    }
    List<Throwable> causes = deepestFirst(thrown);
    return causes.stream()
        .flatMap(cause -> known(cause).stream())
        .findFirst()
        .orElseGet(() -> Text.literal(causes.getFirst().getClass().getSimpleName()));
  }

  /** The whole message of an exception that is known to hold no secret. */
  public static Text message(Throwable thrown) {
    return thrown instanceof Explained ours
        ? ours.text()
        : systemReason(String.valueOf(thrown.getMessage()));
  }

  /** The JDK has no types for these reasons, only the operating system's words. */
  private static Text systemReason(String reason) {
    return switch (reason) {
      case "No space left on device" -> Text.of("failure.no-space");
      case "Read-only file system" -> Text.of("failure.read-only");
      case "Disk quota exceeded" -> Text.of("failure.disk-quota");
      default -> Text.literal(reason);
    };
  }

  /**
   * The same where a file was read or written. There the JDK reports a full disk as a plain {@link
   * IOException}, whose message is the operating system's reason.
   */
  public static Text ofFile(Throwable thrown) {
    Throwable root = deepestFirst(thrown).getFirst();
    boolean plain = root.getClass() == IOException.class || root instanceof Explained;
    return plain && root.getMessage() != null ? message(root) : of(thrown);
  }

  static List<Throwable> deepestFirst(Throwable thrown) {
    List<Throwable> causes = new ArrayList<>();
    for (Throwable at = thrown; at != null && causes.size() < DEPTH; at = at.getCause()) {
      causes.addFirst(at);
    }
    return causes;
  }

  /**
   * Whether a time limit ended the operation, at any depth. The deepest cause would mislead: OkHttp
   * ends a late call by closing its socket, and the JDK reports a late connection or TLS handshake
   * with a {@link ConnectException} as its cause.
   */
  public static boolean isTimeout(Throwable thrown) {
    return deepestFirst(thrown).stream().anyMatch(CauseText::reportsTimeout);
  }

  private static boolean reportsTimeout(Throwable cause) {
    return switch (cause) {
      case SocketTimeoutException _, HttpTimeoutException _, TimeoutException _ -> true;
      case InterruptedIOException _ -> "timeout".equals(cause.getMessage());
      case ConnectException _ -> String.valueOf(cause.getMessage()).contains("timed out");
      default -> false;
    };
  }

  private static Optional<Text> known(Throwable cause) {
    return Optional.ofNullable(
        switch (cause) {
          case NoSuchFileException _ -> Text.of("failure.no-file");
          case AccessDeniedException _ -> Text.of("failure.permission-denied");
          case NotDirectoryException _, FileAlreadyExistsException _ ->
              Text.of("failure.file-in-the-way");
          case FileSystemException system when system.getReason() != null ->
              systemReason(system.getReason());
          case CharacterCodingException _ -> Text.of("failure.not-utf8");
          case UnknownHostException _, UnresolvedAddressException _ ->
              Text.of("failure.unknown-host");
          case NoRouteToHostException _ -> Text.of("failure.no-route");
          case ConnectException _ -> Text.of("failure.no-connection");
          case CertificateException _ -> Text.of("cause.certificate");
          case SSLException _ -> Text.of("failure.tls");
          case SocketException _, EOFException _ -> Text.of("failure.connection-cut");
          default -> null;
        });
  }
}
