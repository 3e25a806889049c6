package dev.tasuki.sandbox.testing.result;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import java.util.List;

/**
 * One thing in which a case came out otherwise than expected.
 *
 * @param what the key under {@code expect}; empty for what fails a case whatever it expects
 * @param expected and {@code actual}: as text; both empty where {@code difference} says it all
 * @param difference lines for users, each with {@code -} for what is missing, {@code +} for what is
 *     too much, or a sentence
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
