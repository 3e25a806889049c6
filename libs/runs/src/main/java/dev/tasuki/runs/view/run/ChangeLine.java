package dev.tasuki.runs.view.run;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.ChangeTry;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A change that a run made or may have made, in one language. Nothing is escaped.
 *
 * @param effects what its preview said, such as a value before and after, and its tries if it had
 *     several
 * @param doubt its outcome; empty if it has succeeded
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

    return new ChangeLine(
        change.at(),
        name(run, change, language),
        Stream.concat(preview(change), tries(change)).map(it -> it.in(language, times)).toList(),
        doubt(run, change).in(language),
        undo(run, change, language),
        change.approvedBy().isEmpty()
            ? ""
            : Text.of("view.step.approved", String.join(", ", change.approvedBy())).in(language),
        !List.of(ChangeTry.SUCCEEDED, ChangeTry.RUNNING).contains(change.outcome())
            || change.undo() == UndoState.DEBT);
  }

  /** Its title, followed by what it worked on unless the title names that. */
  public static String name(RunView run, RunChange change, Locale language) {
    String title =
        StepTitles.of(run)
            .name(change.what().isEmpty() ? change.path() : change.what())
            .in(language);
    List<String> places =
        change.tries().stream()
            .map(ChangeTry::on)
            .filter(on -> !on.isEmpty() && !StepHeading.mentions(title, on.getLast()))
            .map(on -> String.join(" ", on))
            .distinct()
            .toList();
    return places.isEmpty() ? title : title + " · " + String.join(", ", places);
  }

  /** Japanese previews are in the future tense, so they are introduced as such. */
  static Stream<Text> preview(RunChange change) {
    return Stream.concat(
        change.effectTexts().stream().limit(1).map(it -> Text.of("view.change.preview", it)),
        change.effectTexts().stream().skip(1));
  }

  private static Stream<Text> tries(RunChange change) {
    return change.tries().stream()
        .filter(_ -> change.tries().size() > 1)
        .map(it ->
            Text.of(
                it.undo() == UndoState.UNDONE ? "view.change.try-undone" : "view.change.try",
                it.at().truncatedTo(ChronoUnit.SECONDS),
                it.on().isEmpty() ? "" : " · " + String.join(" ", it.on()),
                outcome(it.outcome())));
  }

  private static Text doubt(RunView run, RunChange change) {
    if (run.open().forms().stream().anyMatch(task -> task.path().equals(change.path()))) {
      return Text.of("view.change.assigned");
    }
    return change.outcome().equals(ChangeTry.SUCCEEDED) ? Text.EMPTY : outcome(change.outcome());
  }

  private static Text outcome(String word) {
    return Text.of(
        switch (word) {
          case ChangeTry.SUCCEEDED -> "view.change.succeeded";
          case ChangeTry.FAILED -> "view.change.failed";
          case ChangeTry.RUNNING -> "view.run.running";
          default -> "view.change.uncertain";
        });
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
