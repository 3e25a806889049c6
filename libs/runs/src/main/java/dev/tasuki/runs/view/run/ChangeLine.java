package dev.tasuki.runs.view.run;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A change that a run made or may have made, in one language. Nothing is escaped.
 *
 * @param effects what its preview said, such as a value before and after
 * @param doubt a note that the outcome is unknown; otherwise empty
 * @param undo the state of its undo; empty once the run has succeeded and kept the change
 * @param approved who approved it; empty if it needed no approval
 * @param alarming whether somebody must check the target
 */
public record ChangeLine(
    Instant at,
    String what,
    List<String> effects,
    String doubt,
    String undo,
    String approved,
    boolean alarming) {

  static ChangeLine of(
      RunView run, RunChange change, Locale language, UnaryOperator<String> times) {
    String label = change.what().isEmpty() ? change.path() : change.what();
    return new ChangeLine(
        change.at(),
        StepTitles.of(run).name(label).in(language),
        change.effectTexts().stream().map(it -> it.in(language, times)).toList(),
        change.certain() ? "" : Text.of("view.change.uncertain").in(language),
        undo(run, change, language),
        change.approvedBy().isEmpty()
            ? ""
            : Text.of("view.step.approved", String.join(", ", change.approvedBy())).in(language),
        !change.certain() || change.undo() == UndoState.DEBT);
  }

  /** All that is to say of it beside what it is. */
  public List<String> remarks() {
    return Stream.of(doubt, undo, approved).filter(it -> !it.isEmpty()).toList();
  }

  /** A run that is over undoes nothing any more. */
  private static String undo(RunView run, RunChange change, Locale language) {
    if (change.undo() == UndoState.REGISTERED && run.state().ended()) {
      return run.state().good() ? "" : Text.of("view.undo.left").in(language);
    }
    return Text.of("view.undo." + change.undo().word()).in(language);
  }
}
