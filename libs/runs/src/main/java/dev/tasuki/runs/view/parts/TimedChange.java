package dev.tasuki.runs.view.parts;

import com.google.common.collect.Comparators;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The changes under a gate with {@code for}, while they are in effect.
 *
 * @param path of the gate's step
 * @param revision from 1, and one more after each extension
 * @param what the title of that step, or else the text of its approval request
 * @param until when the run undoes them
 * @param latest the bound for extensions
 * @param length the time that was approved without extensions
 */
public record TimedChange(
    String path, int revision, String what, Instant until, Instant latest, Duration length) {
  /** The field of the command {@code extend} that says by how much. */
  public static final String BY = "by";

  /** What extensions can still add. */
  public Duration room() {
    return Duration.between(until, latest);
  }

  /** What an extension adds if it names no time. */
  public Duration usualExtension() {
    return Comparators.min(length, room());
  }

  /** What one of its commands will do, for the user who is about to send it. */
  public Text meaning(WayOn way) {
    return way == WayOn.EXTEND
        ? Text.of("asked.way.extend", until, latest, DurationText.write(room()))
        : Text.of("asked.way.end-now", until);
  }

  /** The commands that it takes. */
  public List<WayOn> ways() {
    return room().isPositive() ? List.of(WayOn.EXTEND, WayOn.END_NOW) : List.of(WayOn.END_NOW);
  }
}
