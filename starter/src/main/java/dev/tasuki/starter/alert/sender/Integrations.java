package dev.tasuki.starter.alert.sender;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.configuration.alert.AlertSettings;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.starter.identity.SecretComparison;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The configured integrations, each behind its tokens, its signature, or both. */
public final class Integrations {
  private static final Logger LOG = LoggerFactory.getLogger(Integrations.class);
  private static final String BASIC = "basic ";

  private final Supplier<SortedMap<String, Integration>> integrations;
  private final Secrets secrets;

  public Integrations(Supplier<SortedMap<String, Integration>> integrations, Secrets secrets) {
    this.integrations = integrations;
    this.secrets = secrets;
  }

  /**
   * The integration of a name, before the body is read. If it has tokens, the caller has shown one.
   * Its signature is still to be checked.
   *
   * @param headers by names in lower case
   * @throws RunbookException {@code UNAUTHENTICATED}, in the same words whether the name or the
   *     token is wrong
   */
  public Integration admit(String name, Map<String, String> headers) {
    Integration integration = integrations.get().get(name);
    if (integration == null || !admits(integration, headers)) {
      throw new RunbookException(
          RunbookError.UNAUTHENTICATED,
          Text.of("integration.unknown-token", Bounded.line(name, 100)));
    }
    return integration;
  }

  private boolean admits(Integration integration, Map<String, String> headers) {
    AlertSettings settings = integration.settings();
    if (integration.tokens().isEmpty()) {
      return settings.hmac().isPresent() || !settings.topics().isEmpty();
    }
    Optional<String> shown =
        settings.tokenHeader().isPresent()
            ? settings.tokenHeader().map(name -> headers.get(name.toLowerCase(Locale.ROOT)))
            : token(headers.getOrDefault("authorization", ""));
    return shown.isPresent()
        && readable(integration.tokens()).stream()
            .anyMatch(token -> SecretComparison.same(shown.get(), token));
  }

  /** A bearer token, or the password of Basic authentication with any user. */
  private static Optional<String> token(String authorization) {
    if (!authorization.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
      return SecretComparison.bearer(Optional.of(authorization));
    }
    try {
      String pair =
          new String(
              Base64.getDecoder().decode(authorization.substring(BASIC.length()).strip()), UTF_8);
      return Optional.of(pair.substring(pair.indexOf(':') + 1));
    } catch (IllegalArgumentException noBase64) {
      return Optional.empty();
    }
  }

  /**
   * Checks the HMAC of a post, if its integration has one.
   *
   * @return what is equal for a replay of this post
   * @throws RunbookException {@code UNAUTHENTICATED}
   */
  public Optional<String> checkHmac(AlertDelivery post) {
    return post.settings()
        .hmac()
        .map(hmac -> new HmacCheck(hmac.form(), post).verify(readable(hmac.secrets())));
  }

  /** One secret that is missing, as during a rotation, does not lock out the others. */
  private List<String> readable(List<SecretReference> references) {
    List<String> found = new ArrayList<>();
    for (SecretReference reference : references) {
      try {
        found.add(secrets.find(reference));
      } catch (RunbookException e) {
        LOG.error("a secret of an integration cannot be read: {}", e.getMessage());
      }
    }
    return found;
  }
}
