package dev.tasuki.configuration.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.configuration.secret.SecretReference;
import java.net.PasswordAuthentication;
import java.net.URLDecoder;
import java.util.function.Function;

/** Where the login of the proxy is. Like all of the configuration, it holds no secret itself. */
public sealed interface ProxyLogin {
  PasswordAuthentication find(Function<SecretReference, String> secrets);

  /** {@code proxy-user} and {@code proxy-password}. */
  record Written(String user, SecretReference password) implements ProxyLogin {
    @Override
    public PasswordAuthentication find(Function<SecretReference, String> secrets) {
      return new PasswordAuthentication(user, secrets.apply(password).toCharArray());
    }
  }

  /** A variable of the form {@code http://user:password@host:port}. */
  record InVariable(String name) implements ProxyLogin {
    @Override
    public PasswordAuthentication find(Function<SecretReference, String> secrets) {
      String url = secrets.apply(new SecretReference("env:" + name)).strip();
      String[] parts =
          url.substring(0, url.lastIndexOf('@')).replaceFirst("(?i)^http://", "").split(":", 2);
      return new PasswordAuthentication(
          decoded(parts[0]), (parts.length > 1 ? decoded(parts[1]) : "").toCharArray());
    }

    /** A plus, and a percent sign that begins no escape, stand for themselves. */
    private static String decoded(String text) {
      return URLDecoder.decode(
          text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
    }
  }
}
