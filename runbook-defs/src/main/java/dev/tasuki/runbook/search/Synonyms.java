package dev.tasuki.runbook.search;

import dev.tasuki.values.message.ResourceText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ways in which users say one thing, in English and Japanese: {@code synonyms.txt}. */
final class Synonyms {
  private static final Pattern LATIN = Pattern.compile("[a-z0-9]+");
  private static final String MARK = "=";

  /** So that a text is compared only with the wordings that can be in it. */
  private static final Map<String, List<Wording>> BY_BEGINNING =
      read().stream().collect(Collectors.groupingBy(Wording::beginning));

  /**
   * One way to say a thing.
   *
   * @param place in the file
   * @param meaning the same for all of a line; no stem looks like it
   * @param sought stems with spaces around them; of Japanese, the text itself
   */
  private record Wording(int place, String meaning, String written, String sought, boolean latin) {
    /** Its first stem; of Japanese, the first character. */
    String beginning() {
      return latin ? sought.substring(1, sought.indexOf(' ', 1)) : sought.substring(0, 1);
    }
  }

  private Synonyms() {}

  private static List<Wording> read() {
    List<Wording> all = new ArrayList<>();
    for (String line : ResourceText.of(Synonyms.class, "synonyms.txt").lines().toList()) {
      if (!line.isBlank() && !line.startsWith("#")) {
        String meaning = MARK + all.size();
        for (String written : line.split(", ", -1)) {
          boolean latin = written.chars().allMatch(c -> c < 0x80);
          all.add(
              new Wording(all.size(), meaning, written, latin ? stems(written) : written, latin));
        }
      }
    }
    return List.copyOf(all);
  }

  private static String stems(String text) {
    return LATIN
        .matcher(
            text.replaceAll("can(?:not|['’]t)", "can not")
                .replaceAll("won['’]t", "will not")
                .replaceAll("n['’]t", " not"))
        .results()
        .map(word -> SearchText.stem(word.group()))
        .collect(Collectors.joining(" ", " ", " "));
  }

  static boolean isMeaning(String term) {
    return term.startsWith(MARK);
  }

  /** What a text speaks of: meaning → the first wording of it that the text has. */
  static SequencedMap<String, String> in(String text) {
    String plain = SearchText.of(text);
    String stems = stems(plain);
    SequencedMap<String, String> found = new LinkedHashMap<>();
    Stream.concat(Stream.of(stems.split(" ", -1)), plain.chars().mapToObj(Character::toString))
        .distinct()
        .flatMap(beginning -> BY_BEGINNING.getOrDefault(beginning, List.of()).stream())
        .filter(wording -> (wording.latin() ? stems : plain).contains(wording.sought()))
        .sorted(Comparator.comparingInt(Wording::place))
        .forEachOrdered(wording -> found.putIfAbsent(wording.meaning(), wording.written()));
    return found;
  }
}
