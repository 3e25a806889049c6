package dev.tasuki.slack.run;

import java.util.Optional;
import java.util.SortedMap;

/**
 * Which message about a {@link Wait} it is; as text the key of the wait, {@code #} and the number.
 *
 * @param about key of the wait
 * @param reminder 0 for the first message
 */
public record WaitKey(String about, int reminder) {
  private static final String PREFIX = "wait:";

  public String text() {
    return about + "#" + reminder;
  }

  public static Optional<WaitKey> parse(String text) {
    int end = text.lastIndexOf('#');
    if (!text.startsWith(PREFIX) || end < 0) {
      return Optional.empty();
    }
    String number = text.substring(end + 1);
    return number.matches("[0-9]{1,6}")
        ? Optional.of(new WaitKey(text.substring(0, end), Integer.parseInt(number)))
        : Optional.empty();
  }

  /** The last message about the same wait; empty before the first. */
  public static Optional<WaitKey> last(String wait, SortedMap<String, String> messages) {
    return messages.keySet().stream()
        .flatMap(key -> parse(key).stream())
        .filter(key -> key.about().equals(wait))
        .max((one, other) -> Integer.compare(one.reminder(), other.reminder()));
  }
}
