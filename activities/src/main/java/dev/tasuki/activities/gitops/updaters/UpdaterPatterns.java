package dev.tasuki.activities.gitops.updaters;

import com.google.common.base.Splitter;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The globs and regular expressions of configurations. They are outside data, so RE2 runs them. */
final class UpdaterPatterns {
  private static final int LONGEST = 1000;
  private static final Pattern GLOB_PART =
      Pattern.compile("(?s)\\*\\*/|\\*\\*|\\[[^\\]]+\\]|\\{[^{}]*\\}|\\\\.|.");
  private static final Pattern HUGE_REPEAT = Pattern.compile("\\{[\\d,]+\\}.*\\)\\{[\\d,]*\\d\\d");

  private UpdaterPatterns() {}

  /** Absent if it is malformed or too large. */
  static Optional<Pattern> compiled(String expression) {
    if (expression.length() > LONGEST || HUGE_REPEAT.matcher(expression).find()) {
      return Optional.empty();
    }
    try {
      return Optional.of(Pattern.compile(expression));
    } catch (PatternSyntaxException _) {
      return Optional.empty();
    }
  }

  static boolean finds(String expression, String text) {
    return compiled(expression).filter(pattern -> pattern.matcher(text).find()).isPresent();
  }

  static boolean glob(String glob, String text) {
    return finds("^" + expressionOf(glob) + "$", text);
  }

  /** A regular expression, in the syntax of both Go and JavaScript, for exactly these versions. */
  static String exactly(List<String> versions) {
    return versions.stream()
        .map(version -> "^" + version.replaceAll("[.+]", "\\\\$0") + "$")
        .collect(Collectors.joining("|"));
  }

  private static String expressionOf(String glob) {
    StringBuilder expression = new StringBuilder();
    var parts = GLOB_PART.matcher(glob);
    while (parts.find()) {
      expression.append(expressionOfPart(parts.group()));
    }
    return expression.toString();
  }

  private static String expressionOfPart(String part) {
    if (part.length() > 1 && part.startsWith("{")) {
      return Splitter.on(',')
          .splitToStream(part.substring(1, part.length() - 1))
          .map(UpdaterPatterns::expressionOf)
          .collect(Collectors.joining("|", "(?:", ")"));
    }
    if (part.length() > 1 && part.startsWith("[")) {
      return part;
    }
    return switch (part) {
      case "**/" -> "(?:.*/)?";
      case "**" -> ".*";
      case "*" -> "[^/]*";
      case "?" -> "[^/]";
      default -> Pattern.quote(part.startsWith("\\") ? part.substring(1) : part);
    };
  }
}
