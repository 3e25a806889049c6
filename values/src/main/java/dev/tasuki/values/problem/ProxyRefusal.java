package dev.tasuki.values.problem;

import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.net.ConnectException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A proxy did not let a request through, so nothing has reached the server. */
public final class ProxyRefusal extends ConnectException implements Explained {
  public static final int LOGIN_NEEDED = 407;

  private static final long serialVersionUID = 1L;

  /** The JDK and OkHttp have no type for it, only these messages. */
  private static final Pattern OF_LIBRARIES =
      Pattern.compile("(?:Tunnel failed, got|Unexpected response code for CONNECT): (\\d{3})");

  private final transient Text text;

  public ProxyRefusal(int status) {
    // Some proxies answer a wrong password with 401.
    text =
        status == LOGIN_NEEDED || status == 401
            ? Text.of("proxy.login")
            : Text.of("proxy.refused", status);
  }

  @Override
  public Text text() {
    return text;
  }

  @Override
  public String getMessage() {
    return text.english();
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
