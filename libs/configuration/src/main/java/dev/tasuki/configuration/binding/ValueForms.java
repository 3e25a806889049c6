package dev.tasuki.configuration.binding;

import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.type.MomentText;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The forms of values that several sections of {@code tasuki.yml} have. */
public final class ValueForms {
  public static final String LOWER_CASE_ID = "[a-z0-9][a-z0-9._-]{0,62}";

  public static final ValueForm<String> REGION =
      matching(
          "[a-z]{2}(?:-[a-z]+)+-\\d",
          Text.of("noun.region"), Text.of("write.example", "ap-northeast-1"));
  public static final ValueForm<String> EKS_NAME =
      matching(
          "[A-Za-z0-9][A-Za-z0-9_-]{0,99}", Text.of("noun.eks"), Text.of("access.eks-name.hint"));
  public static final ValueForm<ZoneId> ZONE =
      time(ZoneId::of, Text.of("noun.zone"), Text.of("write.two-examples", "Asia/Tokyo", "UTC"));
  public static final SortedMap<String, Locale> LANGUAGES =
      new TreeMap<>(Map.of("en", Locale.ENGLISH, "ja", Locale.JAPANESE));
  private static final int LAST_PORT = 65_535;
  public static final ValueForm<Integer> PORT =
      number(5, 1, LAST_PORT, Text.of("noun.port"), Text.of("write.range", 1, LAST_PORT));

  /** A bare address. It has none of the characters by which a relay would pass a mail on. */
  public static final String MAIL_ADDRESS =
      "[-A-Za-z0-9_+'=][-A-Za-z0-9_+'=.]{0,63}@[A-Za-z0-9][-A-Za-z0-9.]{0,180}";

  public static final ValueForm<String> MAIL =
      matching(
          MAIL_ADDRESS, Text.of("noun.mail-address"), Text.of("write.example", "aiko@example.com"));
  public static final ValueForm<String> PHONE =
      matching(
          "\\+[1-9][0-9]{6,14}",
          Text.of("noun.phone-number"),
          Text.of("write.quoted-example", "+819012345678"));
  public static final ValueForm<LocalDate> DATE =
      time(LocalDate::parse, Text.of("noun.date"), Text.of("write.example", "2027-03-31"));

  /** As words, since the value of a variable is none of YAML's booleans. */
  public static final SortedMap<String, Boolean> BOOLEANS =
      new TreeMap<>(Map.of("true", true, "false", false));

  private ValueForms() {}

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

  public static ValueForm<String> like(String pattern, String example) {
    return matching(pattern, Text.of("noun.system.value"), Text.of("system.example.hint", example));
  }

  public static List<SecretReference> secrets(Binder in, String key) {
    in.refuseEmpty(key, Text.of("value.empty", key), Text.of("secret.list.hint", "[env:NAME]"));
    return in.requiredValues(key, secret(key));
  }

  public static ValueForm<String> matching(String pattern, Text expected, Text hint) {
    return (value, in) ->
        value.text().matches(pattern) ? Optional.of(value.text()) : in.isNo(value, expected, hint);
  }

  /** Read from its text, since the value of a variable is none of YAML's numbers. */
  public static ValueForm<Integer> number(
      int digits, int least, int most, Text expected, Text hint) {
    return (value, in) ->
        Optional.of(value.text())
            .filter(text -> text.length() <= digits && text.matches("\\d+"))
            .map(Integer::valueOf)
            .filter(number -> number >= least && number <= most)
            .or(() -> in.isNo(value, expected, hint));
  }

  /** Read by a parser of {@code java.time}. */
  public static <T> ValueForm<T> time(Function<String, T> parser, Text expected, Text hint) {
    return (value, in) -> {
      try {
        return Optional.of(parser.apply(value.text()));
      } catch (DateTimeException e) {
        return in.isNo(value, expected, hint);
      }
    };
  }

  /** One of these words; the nearest is proposed for any other. */
  public static ValueForm<String> oneOf(List<String> words, Text one, Text many) {
    Text all = Text.of("name.known", many, String.join(", ", words));
    return (value, in) ->
        words.contains(value.text())
            ? Optional.of(value.text())
            : in.isNo(value, one, NearestName.hint(value.text(), words, many).orElse(all));
  }

  /** A name that must be declared elsewhere in the file. */
  public static ValueForm<String> declared(Kind kind) {
    return (value, in) -> {
      in.references().use(kind, value);
      return Optional.of(value.text());
    };
  }

  public static SecretReference requiredSecret(Binder in, String key) {
    return in.required(key, secret(key)).orElse(new SecretReference(""));
  }
}
