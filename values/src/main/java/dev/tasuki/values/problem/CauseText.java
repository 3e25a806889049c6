package dev.tasuki.values.problem;

import dev.tasuki.problem.RunbookException;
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
  private static final String LATE = "no answer in time";

  private CauseText() {}

  /** By the deepest cause of a known type; if there is none, the name of the deepest type. */
  public static String of(Throwable thrown) {
    List<Throwable> causes = deepestFirst(thrown);
    return ProxyRefusal.in(thrown)
        .map(Throwable::getMessage)
        .or(() -> isTimeout(thrown) ? Optional.of(LATE) : Optional.empty())
        .or(() -> causes.stream().flatMap(cause -> known(cause).stream()).findFirst())
        .orElseGet(() -> causes.getFirst().getClass().getSimpleName());
  }

  /**
   * The same where a file was read or written. There the JDK reports a full disk as a plain {@link
   * IOException}, whose message is the operating system's reason.
   */
  public static String ofFile(Throwable thrown) {
    Throwable root = deepestFirst(thrown).getFirst();
    boolean plain = root.getClass() == IOException.class || root instanceof RunbookException;
    return plain && root.getMessage() != null ? root.getMessage() : of(thrown);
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

  private static Optional<String> known(Throwable cause) {
    return Optional.ofNullable(
        switch (cause) {
          case NoSuchFileException _ -> "no such file or folder";
          case AccessDeniedException _ -> "permission denied";
          case NotDirectoryException _, FileAlreadyExistsException _ -> "a file is in the way";
          case FileSystemException system -> system.getReason();
          case CharacterCodingException _ -> "the text is not valid UTF-8";
          case UnknownHostException _, UnresolvedAddressException _ -> "the host name is not known";
          case NoRouteToHostException _ -> "no route to the host";
          case ConnectException _ -> "no connection could be made";
          case CertificateException _ -> "the certificate is not trusted";
          case SSLException _ -> "the TLS connection failed";
          case SocketException _, EOFException _ -> "the connection was cut";
          default -> null;
        });
  }
}
