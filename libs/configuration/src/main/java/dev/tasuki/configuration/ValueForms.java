package dev.tasuki.configuration;

import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.type.MomentText;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/** The forms of values that several sections of {@code tasuki.yml} have. */
public final class ValueForms {
  public static final String KEBAB_CASE = "[a-z][a-z0-9]*(?:-[a-z0-9]+)*";
  public static final String LOWER_CASE_ID = "[a-z0-9][a-z0-9._-]{0,62}";

  public static final ValueForm<String> POOL =
      ValueForm.matching(
          KEBAB_CASE,
          Text.of("noun.name-of", Text.of("noun.pool")),
          Text.of("name.kebab-case.hint", "production"));
  public static final ValueForm<String> REGION =
      ValueForm.matching(
          "[a-z]{2}(?:-[a-z]+)+-\\d",
          Text.of("noun.region"), Text.of("write.example", "ap-northeast-1"));
  public static final ValueForm<String> EKS_NAME =
      ValueForm.matching(
          "[A-Za-z0-9][A-Za-z0-9_-]{0,99}", Text.of("noun.eks"), Text.of("access.eks-name.hint"));
  public static final ValueForm<ZoneId> ZONE =
      ValueForm.time(
          ZoneId::of, Text.of("noun.zone"), Text.of("write.two-examples", "Asia/Tokyo", "UTC"));

  private ValueForms() {}

  public static ValueForm<String> name(Text ofWhat) {
    return ValueForm.matching(
        KEBAB_CASE, Text.of("noun.name-of", ofWhat), Text.of("name.kebab-case.hint", "prod-a"));
  }

  public static Optional<Instant> instant(Scalar value, Binder in) {
    return MomentText.parse(value.text())
        .or(() -> in.isNo(value, Text.of("noun.moment"), MomentText.correction(value.text())));
  }

  public static Optional<String> url(Scalar value, Binder in) {
    return isWebUrl(value.text())
        ? Optional.of(value.text())
        : in.isNo(value, Text.of("noun.url"), Text.of("write.url", "https://tasuki.example.com"));
  }

  private static boolean isWebUrl(String text) {
    try {
      URI uri = new URI(text);
      boolean web = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
      return web && uri.getHost() != null && uri.getRawUserInfo() == null;
    } catch (URISyntaxException e) {
      return false;
    }
  }

  /** A URL without the slash at its end. */
  public static Optional<String> baseUrl(Scalar value, Binder in) {
    return url(value, in).map(url -> url.replaceFirst("/$", ""));
  }

  public static Optional<Path> path(Scalar value, Binder in) {
    try {
      return Optional.of(in.folder().resolve(value.text()).normalize());
    } catch (InvalidPathException e) {
      return in.<Path>isNo(value, Text.of("noun.path"), Text.of("write.path"))
          .or(() -> Optional.of(in.folder()));
    }
  }

  /**
   * A reference to a secret. An invalid value is shown neither in the message nor in the quoted
   * source line, because the user may have written the secret itself there.
   */
  public static ValueForm<SecretReference> secret(String key) {
    ValueForm<String> text =
        secret(key, "env:[A-Za-z_][A-Za-z0-9_]*|file:.+", Text.of("secret.no-reference.hint"));
    return (value, in) -> text.read(value, in).flatMap(_ -> SecretPaths.resolve(value, in));
  }

  /** Likewise, for references of another form. */
  public static ValueForm<String> secret(String key, String pattern, Text hint) {
    return (value, in) -> {
      if (value.text().matches(pattern)) {
        return Optional.of(value.text());
      }
      Place place = value.place();
      in.refuse(
          Place.ofFile(place.file()),
          place.line() > 0
              ? Text.of("secret.no-reference-in-line", key, place.line())
              : Text.of("secret.no-reference", key),
          hint);
      return Optional.empty();
    };
  }
}
