package dev.tasuki.runbook.search;

import dev.tasuki.runbook.search.IndexedRunbook.Section;
import dev.tasuki.runbook.search.IndexedRunbook.Term;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** What one section of a runbook has of the words that were typed, as reasons for a reader. */
final class SectionMatches {
  private final Section section;

  private final List<Match> matches = new ArrayList<>();

  /** A matched word, and how it appears in the explanation of the match. */
  private record Match(String word, Text told) {}

  SectionMatches(Section section) {
    this.section = section;
  }

  /** A word is told as the runbook spells it; a synonym also with the word that it stands for. */
  void add(String stem, String typed, Term found) {
    String written = found.written();
    if (!Synonyms.isMeaning(stem) || alike(written, typed)) {
      matches.add(new Match(written, Text.literal(written)));
    } else if (isLatin(written) == isLatin(typed)) {
      matches.add(new Match(written, Text.of("search.synonym", written, typed)));
    } else {
      // The runbook has it in the other language, which the user may not read.
      matches.add(new Match(typed, Text.of("search.related", typed)));
    }
  }

  private static boolean alike(String one, String other) {
    return isLatin(one)
        ? SearchText.stem(one).equals(SearchText.stem(other))
        : one.regionMatches(0, other, 0, Math.min(2, one.length()));
  }

  private static boolean isLatin(String word) {
    return word.chars().allMatch(character -> character < 0x80);
  }

  /** One kanji by itself is mostly the stem of a verb, and is named only if nothing else can be. */
  static List<Text> reasons(List<SectionMatches> sections) {
    List<Text> inWords = reasons(sections, word -> word.length() > 1);
    return inWords.isEmpty() ? reasons(sections, _ -> true) : inWords;
  }

  /**
   * Explains the matches. Each word is listed once, and a Japanese word is omitted if a longer
   * match contains it.
   */
  private static List<Text> reasons(List<SectionMatches> sections, Predicate<String> wanted) {
    List<Text> reasons = new ArrayList<>();
    List<String> named = new ArrayList<>();
    for (SectionMatches one : sections) {
      List<Text> parts = new ArrayList<>();
      for (Match match : one.matches) {
        String word = match.word();
        if (wanted.test(word)
            && named.stream().noneMatch(other -> isIn(word, other) || word.equals(other))
            && one.matches.stream().noneMatch(other -> isIn(word, other.word()))) {
          named.add(word);
          parts.add(match.told());
        }
      }
      if (!parts.isEmpty()) {
        reasons.add(one.has(Text.join(", ", parts)));
      }
    }
    return reasons;
  }

  private static boolean isIn(String word, String longer) {
    return !isLatin(word) && !word.equals(longer) && longer.contains(word);
  }

  private Text has(Text words) {
    return switch (section) {
      case TITLE -> Text.of("search.in-title", words);
      case SYMPTOMS -> Text.of("search.symptoms", words);
      case TRIGGERS -> Text.of("search.in-trigger", words);
      case SUMMARY -> Text.of("search.in-summary", words);
      case EXAMPLES -> Text.of("search.in-symptoms", words);
    };
  }
}
