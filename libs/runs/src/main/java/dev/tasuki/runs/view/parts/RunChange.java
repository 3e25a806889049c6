package dev.tasuki.runs.view.parts;

import dev.tasuki.runs.view.CleanUp;
import dev.tasuki.runs.view.UndoState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A change that happened, or may have.
 *
 * @param certain false while its outcome is unknown
 */
public record RunChange(
    String path,
    String action,
    String what,
    boolean certain,
    UndoState undo,
    List<String> approvedBy,
    Instant at,
    Optional<CleanUp> cleanUp) {
  public RunChange {
    approvedBy = List.copyOf(approvedBy);
  }
}
