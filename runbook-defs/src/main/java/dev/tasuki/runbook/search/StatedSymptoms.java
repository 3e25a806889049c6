package dev.tasuki.runbook.search;

import dev.tasuki.runbook.check.CheckedRunbook;
import java.util.Set;
import java.util.stream.Stream;

/** Tells a report of a runbook's symptom from a text that merely shares words with the runbook. */
public final class StatedSymptoms {
  private StatedSymptoms() {}

  /** Whether the text has every word of one of the runbook's symptoms, in either language. */
  public static boolean areIn(String text, CheckedRunbook runbook) {
    return Stream.concat(
            runbook.definition().symptoms().stream(), runbook.definition("ja").symptoms().stream())
        .anyMatch(symptom -> states(text, symptom));
  }

  /**
   * Without its common words, "too many connections" would be stated by any text about connections.
   */
  private static boolean states(String text, String symptom) {
    Set<String> words = SearchText.words(symptom).keySet();
    if (words.size() > 1) {
      return SearchText.words(text).keySet().containsAll(words);
    }
    return !symptom.isBlank() && SearchText.of(text).contains(SearchText.of(symptom));
  }
}
