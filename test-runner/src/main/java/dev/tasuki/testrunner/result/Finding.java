package dev.tasuki.testrunner.result;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import java.util.List;

/**
 * A mismatch between a test case's expected and actual results.
 *
 * @param what the key under {@code expect}; empty for a failure regardless of expectations
 * @param expected as text, like {@code actual}; both are empty if {@code difference} suffices
 * @param difference lines to display: {@code -} for missing items, {@code +} for unexpected ones,
 *     or a sentence
 */
public record Finding(
    Place place, String what, String expected, String actual, List<Text> difference) {
  public Finding {
    difference = List.copyOf(difference);
  }

  static Finding failure(Place place, Text sentence) {
    return new Finding(place, "", "", "", List.of(sentence));
  }
}
