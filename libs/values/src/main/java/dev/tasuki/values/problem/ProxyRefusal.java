package dev.tasuki.values.problem;

import dev.tasuki.values.error.Explained;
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
  private final transient Text advice;

  public ProxyRefusal(int status) {
    this(
        refusesLogin(status) ? Text.of("proxy.login") : Text.of("proxy.refused", status),
        refusesLogin(status) ? Text.of("proxy.login.fix") : Text.of("proxy.refused.fix"));
  }

  private ProxyRefusal(Text text, Text advice) {
    this.text = text;
    this.advice = advice;
  }

  /** The proxy accepts connections, but sends no HTTP response. */
  public static ProxyRefusal silent() {
    return new ProxyRefusal(Text.of("proxy.silent"), Text.of("proxy.unreachable.fix"));
  }

  /** No connection to the proxy itself could be made. */
  public static ProxyRefusal unreachable(IOException cause) {
    return new ProxyRefusal(
        Text.of("proxy.unreachable", CauseText.of(cause)), Text.of("proxy.unreachable.fix"));
  }

  /**
   * The proxy that a system or cluster names for itself never gets the login of {@code outbound}.
   */
  public static ProxyRefusal ofOwnProxy() {
    return new ProxyRefusal(Text.of("proxy.own-login"), Text.of("proxy.own-login.fix"));
  }

  /** Judges a status that is known to be the proxy's. Some answer a wrong password with 401. */
  public static boolean refusesLogin(int status) {
    return status == LOGIN_NEEDED || status == 401;
  }

  /** What the operator should do. */
  public Text advice() {
    return advice;
  }

  /** The whole message for a request that was not sent. */
  public Text withAdvice() {
    return Text.of("proxy.unsent", text, advice);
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
