package dev.tasuki.runbook.plan;

import dev.tasuki.values.message.ResourceText;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What a name in an expression is called in one language: {@code terms.txt}. */
final class Terms {
  private static final Pattern CAMEL_CASE = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])|[-_]");
  private static final Pattern LATIN_MEETS_JAPANESE =
      Pattern.compile(
          "(?<=[A-Za-z0-9])(?=[\\p{IsHan}\\p{IsKatakana}\\p{IsHiragana}])|(?<=[\\p{IsHan}\\p{IsKatakana}\\p{IsHiragana}ー])(?=[A-Za-z0-9])");
  private static final Map<String, Term> ALL = read();

  /** How the end of a Japanese clause changes if another follows; the first that fits counts. */
  private static final List<Map.Entry<String, String>> CONTINUED =
      List.of(
          Map.entry("ていない", "ておらず"),
          Map.entry("ている", "ており"),
          Map.entry("しない", "せず"),
          Map.entry("でない", "でなく"),
          Map.entry("がない", "がなく"),
          Map.entry("にない", "になく"),
          Map.entry("ない", "ず"),
          Map.entry("ある", "あり"),
          Map.entry("する", "し"),
          Map.entry("れる", "れ"),
          Map.entry("きる", "き"),
          Map.entry("る", "り"),
          Map.entry("す", "し"),
          Map.entry("い", "く"));

  private final boolean japanese;

  private record Term(boolean vague, String english, String japanese) {}

  Terms(Locale language) {
    japanese = language.getLanguage().equals("ja");
  }

  private static Map<String, Term> read() {
    Map<String, Term> all = new HashMap<>();
    for (String line : ResourceText.of(Terms.class, "terms.txt").lines().toList()) {
      if (!line.startsWith("#")) {
        String[] cells = line.split("\\|", -1);
        all.put(
            cells[0].replace("~", "").strip(),
            new Term(line.startsWith("~"), cells[1].strip(), cells[2].strip()));
      }
    }
    return Map.copyOf(all);
  }

  /** Whether the name alone tells a reader little, as {@code to} and {@code name} do. */
  static boolean isVague(String name) {
    Term term = ALL.get(name);
    return term == null ? name.length() == 1 : term.vague();
  }

  /** Whether the table knows it as the name of a thing. */
  static boolean isThing(String name) {
    return ALL.containsKey(name) && !isVague(name);
  }

  /** A name that cannot be translated whole stays in English, as its author wrote it. */
  String of(String name) {
    Term whole = ALL.get(name);
    if (whole != null && (japanese || !whole.english().isEmpty())) {
      return japanese ? whole.japanese() : whole.english();
    }
    List<String> words = words(name);
    if (japanese && words.stream().allMatch(ALL::containsKey)) {
      return words.stream().map(this::of).collect(Collectors.joining());
    }
    return words.stream().map(Terms::spelled).collect(Collectors.joining(" "));
  }

  /** The name of a value that is true or false. The English of the table is that of a thing. */
  String flag(String name) {
    return japanese ? of(name) : String.join(" ", words(name));
  }

  /** A clause in the form that "and" can follow. */
  String continued(String clause) {
    for (Map.Entry<String, String> end : CONTINUED) {
      if (japanese && clause.endsWith(end.getKey())) {
        return clause.substring(0, clause.length() - end.getKey().length()) + end.getValue();
      }
    }
    return clause;
  }

  private static List<String> words(String name) {
    return CAMEL_CASE.splitAsStream(name).map(word -> word.toLowerCase(Locale.ROOT)).toList();
  }

  /** With the spaces that Japanese has around Latin words. */
  static String spaced(String text) {
    return LATIN_MEETS_JAPANESE.matcher(text).replaceAll(" ");
  }

  private static String spelled(String word) {
    Term term = ALL.get(word);
    return term != null && term.english().equalsIgnoreCase(word) ? term.english() : word;
  }
}
