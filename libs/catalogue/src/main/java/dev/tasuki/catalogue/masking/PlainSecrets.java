package dev.tasuki.catalogue.masking;

import dev.tasuki.values.message.Text;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds a secret in a value that is about to be recorded for good. Masking may guess, but a refusal
 * must not, so this knows only what cannot be anything else.
 */
public final class PlainSecrets {
  /** The ids of keys at AWS, Alibaba Cloud and Twilio, and the names of OpenShift's tokens. */
  private static final Pattern ID = Pattern.compile("(A[KSBC][IC]A|LTAI|SK|sha256~)[\\w-]+");

  /** Such as {@code xoxb-token-of-the-deploy-bot}. No issuer's token lacks digits and capitals. */
  private static final Pattern NAME = Pattern.compile("[a-z._-]+\\d{0,4}");

  private static final Pattern QUERY_PASSWORD =
      Pattern.compile(
          "(?i)://[^\\s?;]{1,500}+(?:[?;][^\\s]{0,500}?)?(?<=[?&;])password=(?<secret>[^\\s&;]++)");

  private PlainSecrets() {}

  /** What kind of secret a text, a list or a map holds, if any. */
  public static Optional<Text> in(Object value) {
    return switch (value) {
      case String text -> inText(text);
      case Collection<?> items ->
          items.stream().flatMap(Stream::ofNullable).flatMap(item -> in(item).stream()).findFirst();
      case Map<?, ?> fields -> in(fields.values());
      default -> Optional.empty();
    };
  }

  private static Optional<Text> inText(String text) {
    SecretSpans passwords = new SecretSpans(text);
    UrlSecrets.findLogins(passwords, false);
    passwords.addAll(QUERY_PASSWORD);
    if (passwords.any()) {
      return Optional.of(Text.of("plain-secret.password"));
    }
    if (TokenShapes.PRIVATE_KEY
        .matcher(text)
        .results()
        .anyMatch(key -> key.group(1).length() > 30)) {
      return Optional.of(Text.of("plain-secret.key"));
    }
    return TokenShapes.TOKEN
        .matcher(text)
        .results()
        .filter(it -> !ID.matcher(it.group()).matches() && !NAME.matcher(it.group()).matches())
        .findAny()
        .map(_ -> Text.of("plain-secret.token"));
  }
}
