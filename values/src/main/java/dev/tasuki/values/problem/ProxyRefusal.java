package dev.tasuki.values.problem;

import java.io.IOException;
import java.net.ConnectException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A proxy did not let a request through, so nothing has reached the server. */
public final class ProxyRefusal extends ConnectException {
  public static final int LOGIN_NEEDED = 407;

  private static final long serialVersionUID = 1L;

  /** The JDK and OkHttp have no type for it, only these messages. */
  private static final Pattern OF_LIBRARIES =
      Pattern.compile("(?:Tunnel failed, got|Unexpected response code for CONNECT): (\\d{3})");

  public ProxyRefusal(int status) {
    // Some proxies answer a wrong password with 401.
    super(
        status == LOGIN_NEEDED || status == 401
            ? "the proxy refused the login"
            : "the proxy did not connect to it (HTTP %d)".formatted(status));
  }

  /** The refusal that an exception or one of its causes reports. */
  public static Optional<ProxyRefusal> in(Throwable thrown) {
    for (Throwable cause : CauseText.deepestFirst(thrown)) {
      if (cause instanceof ProxyRefusal refusal) {
        return Optional.of(refusal);
      }
      Matcher said = OF_LIBRARIES.matcher(String.valueOf(cause.getMessage()));
      if (cause instanceof IOException && said.matches()) {
        return Optional.of(new ProxyRefusal(Integer.parseInt(said.group(1))));
      }
    }
    return Optional.empty();
  }
}
