package dev.tasuki.diagnosis.change;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names and values that a change has brought, by which an error can be traced to it. */
public final class ChangedWords {
  private static final int MOST = 40;
  private static final Pattern SETTING =
      Pattern.compile("(?:data|env|.*\\.env)\\.(.*?)(?:\\.valueFrom\\..*)?");
  private static final Pattern BETWEEN = Pattern.compile("\\(hidden [0-9]+\\)|[\\s\"'=,;|&()]+");

  /** Programs put these into every line, so they say nothing about one error. */
  private static final Pattern LABELS_EVERY_LINE =
      Pattern.compile(
          "(?i)(?:.*[_.-])?(?:version|release|revision|build|commit|sha|tag|env|environment|level)(?:_id)?");

  private static final Pattern COMMON =
      Pattern.compile(
          "(?i)[-0-9.]+|true|false|none|null|debug|info|warn|warning|error|json|text|https?");

  private final List<Pattern> words;

  public ChangedWords(List<Difference> differences) {
    words =
        differences.stream()
            .flatMap(ChangedWords::wordsOf)
            .filter(word -> word.length() > 3 && !COMMON.matcher(word).matches())
            .distinct()
            .limit(MOST)
            .map(ChangedWords::pattern)
            .toList();
  }

  public boolean areIn(String line) {
    return words.stream().anyMatch(word -> word.matcher(line).find());
  }

  private static Stream<String> wordsOf(Difference difference) {
    if (TemplateFields.COMMAND.include(difference)) {
      return newWords(difference).map(word -> word.replaceFirst("^--", ""));
    }
    Matcher setting = SETTING.matcher(difference.path());
    if (!setting.matches()) {
      return Stream.empty();
    }
    String name = setting.group(1);
    return LABELS_EVERY_LINE.matcher(name).matches()
        ? Stream.of(name)
        : Stream.concat(Stream.of(name), newWords(difference));
  }

  private static Stream<String> newWords(Difference difference) {
    Set<String> before = BETWEEN.splitAsStream(difference.before()).collect(Collectors.toSet());
    return BETWEEN.splitAsStream(difference.after()).filter(word -> !before.contains(word));
  }

  /** A plain word appears in many lines, so it counts only where it is given as a value. */
  private static Pattern pattern(String word) {
    String before = word.matches("[A-Za-z]+") ? "(?<=[\"'`=]|: |--)" : "(?<!\\w)";
    return Pattern.compile(before + Pattern.quote(word) + "(?![-\\w])");
  }
}
