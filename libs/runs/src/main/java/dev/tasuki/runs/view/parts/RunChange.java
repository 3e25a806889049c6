package dev.tasuki.runs.view.parts;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.runs.view.CleanUp;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A change that happened, or may have.
 *
 * @param certain whether its step has succeeded
 * @param at when its last try was sent
 * @param effectTexts what its preview said, such as a value before and after; none if it had no
 *     gate
 * @param tries its last ten tries, the oldest first; none if an earlier release has recorded it
 */
public record RunChange(
    String path,
    String action,
    String what,
    boolean certain,
    UndoState undo,
    List<String> approvedBy,
    Instant at,
    Optional<CleanUp> cleanUp,
    @WithEnglish("effects") @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Text> effectTexts,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ChangeTry> tries) {
  public RunChange {
    approvedBy = List.copyOf(approvedBy);
    tries = List.copyOf(tries);
    effectTexts = List.copyOf(effectTexts);
  }

  public RunChange(
      String path,
      String action,
      String what,
      boolean certain,
      UndoState undo,
      List<String> approvedBy,
      Instant at,
      Optional<CleanUp> cleanUp,
      List<Text> effectTexts) {
    this(path, action, what, certain, undo, approvedBy, at, cleanUp, effectTexts, List.of());
  }

  /** A change without its effects. */
  public RunChange(
      String path,
      String action,
      String what,
      boolean certain,
      UndoState undo,
      List<String> approvedBy,
      Instant at,
      Optional<CleanUp> cleanUp) {
    this(path, action, what, certain, undo, approvedBy, at, cleanUp, List.of(), List.of());
  }

  public RunChange withoutEffects() {
    return new RunChange(
        path, action, what, certain, undo, approvedBy, at, cleanUp, List.of(), tries);
  }

  /** Leaves out what earlier releases did not show, or derived from its step. */
  public RunChange worthAnnouncing() {
    return new RunChange(path, action, what, certain, undo, approvedBy, Instant.EPOCH, cleanUp);
  }

  /** The outcome of its last try, as in {@link ChangeTry}. */
  public String outcome() {
    if (certain) {
      return ChangeTry.SUCCEEDED;
    }
    return tries.isEmpty() ? ChangeTry.UNKNOWN : tries.getLast().outcome();
  }
}
