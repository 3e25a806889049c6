package dev.tasuki.runs.view.parts;

import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Duration;
import java.util.List;

/**
 * How long the changes of an approval request stay, and how they are undone then.
 *
 * @param longest with all extensions
 * @param wayBackTexts a line for each undo step, with its title and values, in the order of running
 */
public record ApprovedTime(
    Duration length, Duration longest, @WithEnglish("wayBack") List<Text> wayBackTexts) {
  public ApprovedTime {
    wayBackTexts = List.copyOf(wayBackTexts);
  }
}
