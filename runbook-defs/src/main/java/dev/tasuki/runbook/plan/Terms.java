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
