package dev.tasuki.activities.gitops.render.flux;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.gitops.render.files.Glob;
import dev.tasuki.activities.gitops.render.files.WhyNot;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Expands {@code ${NAME}} and the forms like those of Bash that Flux knows. */
final class Variables {
  private static final Pattern FORM =
      Pattern.compile("(?s)(#?)(\\w+)(:[-=?+]|=|\\^\\^?|,,?|##?|%%?|/[/#%]?|:|$)(.*)");
  private static final Pattern RANGE = Pattern.compile("(-?\\d{1,9})(?::(-?\\d{1,9}))?");
  private static final Set<String> DEFAULTS = Set.of(":-", ":=", ":?", ":+", "=");
  private static final int DEEPEST = 20;
  private static final int LONGEST = 2 << 20;

  private final Map<String, String> values;
  private final boolean incomplete;

  /**
   * Takes the known values.
   *
   * @param incomplete whether a Secret may define more. An unknown variable without a default then
   *     stays as it is written, instead of becoming empty.
   */
  Variables(Map<String, String> values, boolean incomplete) {
    this.values = Map.copyOf(values);
    this.incomplete = incomplete;
  }

  /** The name of the object is for the message. */
  String expanded(String text, String object) throws NotRendered {
    StringBuilder result = new StringBuilder();
    int at = 0;
    while (at < text.length()) {
      if (text.startsWith("${", at)) {
        int end = closingBrace(text, at, object);
        result.append(valueOf(text.substring(at + 2, end), object));
        at = end + 1;
      } else {
        result.append(text.charAt(at));
        at += text.startsWith("$$", at) ? 2 : 1;
      }
      if (result.length() > LONGEST) {
        throw WhyNot.of(Text.of("render.too-large", object));
      }
    }
    return result.toString();
  }

  private static int closingBrace(String text, int start, String object) throws NotRendered {
    int depth = 0;
    for (int at = start; at < text.length() && depth < DEEPEST; at++) {
      depth += text.startsWith("${", at) ? 1 : 0;
      if (text.charAt(at) == '}' && --depth == 0) {
        return at;
      }
    }
    throw WhyNot.of(Text.of("render.bad-variable", object));
  }

  private String valueOf(String expression, String object) throws NotRendered {
    Matcher form = FORM.matcher(expression);
    if (!form.matches()) {
      throw WhyNot.of(Text.of("render.bad-variable", object));
    }
    String operator = form.group(3);
    if (incomplete && !values.containsKey(form.group(2)) && !DEFAULTS.contains(operator)) {
      return "${" + expression + "}";
    }
    String value = values.getOrDefault(form.group(2), "");
    String argument = expanded(form.group(4), object);
    int first = Math.min(1, value.length());
    return switch (operator) {
      case "" -> form.group(1).isEmpty() ? value : String.valueOf(value.getBytes(UTF_8).length);
      case "^" -> value.substring(0, first).toUpperCase(Locale.ROOT) + value.substring(first);
      case "," -> value.substring(0, first).toLowerCase(Locale.ROOT) + value.substring(first);
      case "^^" -> value.toUpperCase(Locale.ROOT);
      case ",," -> value.toLowerCase(Locale.ROOT);
      case "#", "##", "%", "%%" -> trimmed(value, operator, Glob.ofText(argument));
      case "/", "//", "/#", "/%" -> replaced(value, operator, argument);
      case ":" -> part(value, argument);
      default -> value.isEmpty() ? argument : value;
    };
  }

  private static String trimmed(String value, String operator, Glob pattern) {
    for (int i = 0; i < value.length(); i++) {
      int length = operator.length() == 1 ? i + 1 : value.length() - i;
      int cut = operator.startsWith("#") ? length : value.length() - length;
      String head = value.substring(0, cut);
      String tail = value.substring(cut);
      if (pattern.matches(operator.startsWith("#") ? head : tail)) {
        return operator.startsWith("#") ? tail : head;
      }
    }
    return value;
  }

  private static String replaced(String value, String operator, String argument) {
    List<String> parts = Splitter.onPattern("(?<!\\\\)/").limit(2).splitToList(argument);
    String old = Pattern.quote(parts.getFirst().replace("\\/", "/"));
    String with =
        Matcher.quoteReplacement(parts.size() > 1 ? parts.get(1).replace("\\/", "/") : "");
    return switch (operator) {
      case "//" -> value.replaceAll(old, with);
      case "/#" -> value.replaceFirst("^" + old, with);
      case "/%" -> value.replaceFirst(old + "$", with);
      default -> value.replaceFirst(old, with);
    };
  }

  private static String part(String value, String argument) {
    Matcher range = RANGE.matcher(argument);
    if (!range.matches()) {
      return value;
    }
    int size = value.length();
    int offset = Integer.parseInt(range.group(1));
    int from = Math.clamp(offset < 0 ? (long) size + offset : offset, 0, size);
    long length = range.group(2) == null ? size : Integer.parseInt(range.group(2));
    return value.substring(
        from, Math.clamp(length < 0 ? size + length : from + length, from, size));
  }
}
