package dev.tasuki.catalogue.http;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.VisibleText;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A path with placeholders as OpenAPI writes them, such as {@code /flags/{flag}}. */
public record PathPattern(String text) {
  private static final int LONGEST = 250;
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([A-Za-z][-\\w]*)}");
  private static final Pattern WRITTEN =
      Pattern.compile("(/(?!\\.+(/|$))(?:[-\\w.~:@,=+!]|%2[Ff])+)*/?");

  /**
   * Encoding these is not enough: proxies decode {@code %2F} before they route, some servers decode
   * twice, and servlet containers drop what follows a semicolon.
   */
  private static final Pattern SEPARATOR = Pattern.compile("[/\\\\%;?#\\p{C}\\p{Zl}\\p{Zp}]");

  private static final Pattern NO_NAME = Pattern.compile("[.\\s]*");

  /** Empty if it is no such path. */
  public static Optional<PathPattern> parse(String text) {
    boolean good =
        text.startsWith("/")
            && text.length() <= LONGEST
            && WRITTEN.matcher(PLACEHOLDER.matcher(text).replaceAll("x")).matches();
    return good ? Optional.of(new PathPattern(text)) : Optional.empty();
  }

  public List<String> placeholders() {
    return PLACEHOLDER.matcher(text).results().map(found -> found.group(1)).distinct().toList();
  }

  /**
   * Its segments with these values, not encoded. The last is empty if the path ends in a slash.
   *
   * @throws RunbookException {@code INPUT_INVALID} for a value that a server could take for another
   *     path
   */
  public List<String> filled(Map<String, String> values) {
    return segments().stream()
        .map(segment ->
            PLACEHOLDER
                .matcher(segment)
                .replaceAll(found -> Matcher.quoteReplacement(value(found.group(1), values))))
        .toList();
  }

  /** Whether a lenient server would route these segments here. */
  public boolean matches(List<String> filled) {
    List<String> own = withoutLastSlash(segments());
    List<String> given = withoutLastSlash(filled);
    return own.size() == given.size()
        && IntStream.range(0, own.size()).allMatch(at -> matches(own.get(at), given.get(at)));
  }

  /** Whether every path of the other is one of this. */
  public boolean covers(PathPattern other) {
    return matches(other.segments());
  }

  private static boolean matches(String segment, String given) {
    String pattern =
        Stream.of(PLACEHOLDER.split(segment, -1))
            .map(Pattern::quote)
            .collect(Collectors.joining(".+", "(?iu)", ""));
    return plain(given).strip().matches(pattern);
  }

  private static List<String> withoutLastSlash(List<String> segments) {
    return segments.stream().filter(segment -> !segment.isEmpty()).toList();
  }

  private List<String> segments() {
    // A slash that is written as %2F, as in a project of GitLab, stays within its segment.
    return Stream.of(text.substring(1).split("/", -1))
        .map(segment -> segment.replaceAll("%2[Ff]", "/"))
        .toList();
  }

  private String value(String name, Map<String, String> values) {
    String value = values.getOrDefault(name, "");
    if (SEPARATOR.matcher(plain(value)).find() || NO_NAME.matcher(plain(value)).matches()) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID,
          Text.of("request.param", name, ShortText.of(VisibleText.of(value), 80), text));
    }
    return value;
  }

  /** Some servers read full-width dots and slashes as the plain ones. */
  private static String plain(String value) {
    return Normalizer.normalize(value, Normalizer.Form.NFKC);
  }
}
