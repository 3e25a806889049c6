package dev.tasuki.workflows.interpreter.changes;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.values.altered.Alterations;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What one undo takes back: a try at a change, with its repeats that need no undo of their own.
 *
 * @param forUndo the outputs that the action's own undo takes; absent if they are not known
 * @param forCleanup the result that the steps under {@code undo} read; absent if it is not known
 * @param altered the parts of that result that Tasuki has masked or shortened
 * @param sent the try and its repeats, in order; empty if an earlier release has stored it
 */
public record Try(
    SortedMap<String, Object> input,
    Optional<Approval> approval,
    Optional<SortedMap<String, Object>> forUndo,
    Optional<Object> forCleanup,
    Optional<Alterations> altered,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Sent> sent) {
  /** Names the approval request under which it ran. */
  public record Approval(String gate, int revision) {}

  /** When the run sent the first attempt that may have acted, and what came of it. */
  public record Sent(Instant at, ChangeOutcome outcome) {}
}
