package dev.tasuki.runs.view.parts;

import dev.tasuki.runs.view.UndoState;
import java.time.Instant;
import java.util.List;

/**
 * One try at a change.
 *
 * @param at when the run sent it
 * @param on the values that name what it worked on, such as a host
 * @param outcome {@code succeeded}, {@code failed}, {@code running}, {@code unfinished} or {@code
 *     unknown}
 */
public record ChangeTry(Instant at, List<String> on, String outcome, UndoState undo) {
  public static final String SUCCEEDED = "succeeded";
  public static final String FAILED = "failed";
  public static final String RUNNING = "running";
  public static final String UNFINISHED = "unfinished";
  public static final String UNKNOWN = "unknown";

  public ChangeTry {
    on = List.copyOf(on);
  }
}
