package dev.tasuki.configuration;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.systems.PrivateUrls;
import dev.tasuki.values.message.Text;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;

/**
 * {@code console}, of an installation that has it switched on.
 *
 * @param origin where browsers reach the starter, as they write it in the header {@code Origin}
 * @param signIn absent where users sign in only with {@code tasuki open}
 */
public record ConsoleSettings(String origin, Optional<SignIn> signIn) {
  /**
   * The console as a client of an OpenID provider.
   *
   * @param issuer its name under {@code api.issuers}
   * @param clientId absent where it is the issuer's {@code audience}
   */
  public record SignIn(
      String issuer, Optional<String> clientId, Optional<SecretReference> clientSecret) {}

  public boolean isHttps() {
    return origin.startsWith("https:");
  }

  /** Reads the section; empty if it switches the console off. */
  public static Optional<ConsoleSettings> read(Binder in, String starterUrl) {
    boolean enabled = in.yaml().bool("enabled").orElse(true);
    URI url = URI.create(in.value("url", ValueForms::baseUrl).orElse(starterUrl));
    Optional<String> clientId = in.yaml().text("client-id");
    Optional<SecretReference> secret =
        in.value("client-secret", ValueForms.secret("client-secret"));
    Optional<String> issuer =
        in.has("client-id") || in.has("client-secret")
            ? in.required("issuer", ValueForms.declared(Kind.ISSUER))
            : in.value("issuer", ValueForms.declared(Kind.ISSUER));
    if (!enabled) {
      return Optional.empty();
    }
    if (!PrivateUrls.isPrivate(url) || !url.getRawPath().isEmpty() || url.getRawQuery() != null) {
      in.refuse("url", Text.of("url.not-https", url), Text.of("console.url.hint"));
    }
    return Optional.of(
        new ConsoleSettings(origin(url), issuer.map(name -> new SignIn(name, clientId, secret))));
  }

  private static String origin(URI url) {
    int usual = "https".equals(url.getScheme()) ? 443 : 80;
    String port = url.getPort() < 0 || url.getPort() == usual ? "" : ":" + url.getPort();
    return url.getScheme() + "://" + url.getHost().toLowerCase(Locale.ROOT) + port;
  }
}
