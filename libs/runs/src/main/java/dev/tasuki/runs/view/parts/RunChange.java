package dev.tasuki.runs.view.parts;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.runs.view.CleanUp;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A change that happened, or may have.
 *
 * @param certain false while its outcome is unknown
 * @param effects what its preview said, such as a value before and after; none if it had no gate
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
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> effects,
    @Beside List<Text> effectTexts) {
  public RunChange {
    approvedBy = List.copyOf(approvedBy);
    effects = List.copyOf(effects);
    effectTexts = Text.beside(effects, effectTexts);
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
    return new RunChange(path, action, what, certain, undo, approvedBy, at, cleanUp);
  }
}
