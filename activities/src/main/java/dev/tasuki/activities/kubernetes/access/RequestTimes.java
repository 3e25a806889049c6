package dev.tasuki.activities.kubernetes.access;

import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Timeouts for API server requests, by type of request. */
public final class RequestTimes {
  /**
   * The request timeout that all change contracts declare. Settling an unknown outcome relies on
   * it.
   */
  private static final Duration CHANGE = Duration.ofSeconds(5);

  private static final Duration ONE_OBJECT = Duration.ofSeconds(5);

  /** The timeout that read contracts declare for a page of a list, for discovery and for logs. */
  private static final Duration MANY = Duration.ofSeconds(15);

  /** {@code /api/v1/nodes/n1}, {@code /apis/apps/v1/namespaces/shop/deployments/api}. */
  private static final Pattern ONE =
      Pattern.compile(
          ".*/(?:api|apis/[^/]+)/[^/]+/(?:namespaces/[^/]+/[^/]+/[^/]+|(?!namespaces/)[^/]+/[^/]+"
              + "|namespaces/[^/]+)(?:/(?:scale|status))?");

  /** The slowest pace at which an answer that keeps coming is still read to its end. */
  private static final long BYTES_A_SECOND = 256 * 1024;

  private RequestTimes() {}

  /** Until the whole answer is there, at most. */
  static Duration whole(Identity identity) {
    return switch (identity) {
      case READ -> MANY;
      case CHANGE -> CHANGE;
    };
  }

  /** Until the answer begins; empty for what has no end of its own. */
  static Optional<Duration> answer(String method, URI uri) {
    if (!method.equals("GET")) {
      return Optional.of(CHANGE);
    }
    String query = Objects.requireNonNullElse(uri.getQuery(), "");
    if (query.contains("watch=true") || query.contains("follow=true")) {
      return Optional.empty();
    }
    return Optional.of(read(uri));
  }

  /** The total timeout of a non-streaming read. */
  public static Duration read(URI uri) {
    return ONE.matcher(uri.getPath()).matches() ? ONE_OBJECT : MANY;
  }

  /** The same once so many bytes of the answer have come: a large one takes a busy machine long. */
  public static Duration read(URI uri, long receivedBytes) {
    return read(uri).plusSeconds(receivedBytes / BYTES_A_SECOND);
  }
}
