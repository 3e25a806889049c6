package dev.tasuki.runs.view.run;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.values.message.Messages;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A change that a run has made, or may have, in one language. Nothing is escaped.
 *
 * @param doubt that it may have happened; empty if that is certain
 * @param undo what has become of its undo; empty once the run has ended well and has kept it
 * @param approved by whom; empty if it needed no approval
 * @param alarming whether somebody has to look at the target
 */
public record ChangeLine(
    Instant at, String what, String doubt, String undo, String approved, boolean alarming) {

  static ChangeLine of(RunView run, RunView.Change change, Messages messages) {
    String label = change.what().isEmpty() ? change.path() : change.what();
    return new ChangeLine(
        change.at(),
        StepTitles.of(run).name(label).in(messages.language()),
        change.certain() ? "" : messages.text("change.uncertain"),
        undo(run, change, messages),
        change.approvedBy().isEmpty()
            ? ""
            : messages.text("step.approved", String.join(", ", change.approvedBy())),
        !change.certain() || change.undo() == UndoState.DEBT);
  }

  /** All that is to say of it beside what it is. */
  public List<String> remarks() {
    return Stream.of(doubt, undo, approved).filter(it -> !it.isEmpty()).toList();
  }

  /** A run that is over undoes nothing any more. */
  private static String undo(RunView run, RunView.Change change, Messages messages) {
    if (change.undo() == UndoState.REGISTERED && run.state().ended()) {
      return run.state().good() ? "" : messages.text("undo.left");
    }
    return messages.text("undo." + change.undo().word());
  }
}
