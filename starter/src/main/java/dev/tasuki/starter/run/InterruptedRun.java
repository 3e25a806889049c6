package dev.tasuki.starter.run;

import dev.tasuki.runs.view.CleanUp;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.ChangeTry;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.runs.view.parts.RunProgress;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A run that was ended from outside: nobody is asked any more, nothing is undone, and what was
 * under way is unknown unless the journal has its outcome.
 *
 * @param last how it stood before
 */
record InterruptedRun(RunView last, JournaledAttempts.Found journal) {
  private static final int LONGEST_LIST = 500;

  RunView ended(RunState state, Instant at, Text how) {
    List<RunChange> changes = last.changes().stream().map(this::change).toList();
    Text wrong = afterWarning(wrong(how, changes));
    Text now = Text.of("now.ended", state.word(), afterWarning(how));
    List<Text> notes =
        Stream.concat(journal.notes().stream(), last.progress().noteTexts().stream()).toList();
    return new RunView(
        last.id(),
        last.runbook(),
        last.title(),
        last.target(),
        last.start(),
        new RunProgress(state, Optional.of(at), wrong, now, notes),
        OpenItems.NONE,
        changes,
        last.steps().stream().map(step -> step(step, at)).toList(),
        last.answers(),
        last.results().withoutVerification());
  }

  private Text afterWarning(Text text) {
    return last.leftOpen().map(first -> Text.join(" ", first, text)).orElse(text);
  }

  /** An undo that was cut short counts as failed: somebody has to finish it. */
  private RunChange change(RunChange change) {
    return new RunChange(
        change.path(),
        change.action(),
        change.what(),
        change.certain() || journal.changed().contains(change.path()),
        change.undo() == UndoState.RUNNING ? UndoState.DEBT : change.undo(),
        change.approvedBy(),
        change.at(),
        change.cleanUp(),
        change.effectTexts(),
        change.tries().stream()
            .map(it ->
                it.outcome().equals(ChangeTry.RUNNING)
                    ? new ChangeTry(it.at(), it.on(), ChangeTry.UNKNOWN, it.undo())
                    : it)
            .toList());
  }

  private Text wrong(Text how, List<RunChange> changes) {
    List<RunChange> left =
        changes.stream()
            .filter(change -> change.undo() != UndoState.UNDONE)
            .filter(change -> change.cleanUp().filter(CleanUp::done).isEmpty())
            .toList();
    List<Text> parts = new ArrayList<>(List.of(how));
    paths(left, true).ifPresent(paths -> parts.add(Text.of("ending.left-changed", paths)));
    paths(left, false).ifPresent(paths -> parts.add(Text.of("ending.unknown-changes", paths)));
    if (!last.progress().wrong().isEmpty()) {
      parts.add(last.progress().wrongText());
    }
    return Text.join(" · ", parts);
  }

  private static Optional<String> paths(List<RunChange> changes, boolean certain) {
    List<String> paths =
        changes.stream()
            .filter(change ->
                List.of(ChangeTry.SUCCEEDED, ChangeTry.FAILED).contains(change.outcome())
                    == certain)
            .map(RunChange::path)
            .toList();
    return paths.isEmpty()
        ? Optional.empty()
        : Optional.of(Bounded.line(String.join(", ", paths), LONGEST_LIST));
  }

  private StepView step(StepView step, Instant at) {
    StepState state = state(step);
    boolean cutShort = step.state() == StepState.RUNNING || step.state() == StepState.WAITING;
    Text detail = cutShort && !step.kind().equals("run") ? Text.EMPTY : step.detailText();
    return new StepView(
        step.path(),
        step.depth(),
        step.kind(),
        step.title(),
        step.action(),
        state,
        detail,
        step.attempts(),
        step.started(),
        step.ended().or(() -> step.started().map(_ -> at)),
        step.link(),
        step.omitted().filter(_ -> !journal.changed().contains(step.path())));
  }

  private StepState state(StepView step) {
    if (journal.changed().contains(step.path())) {
      return StepState.DONE;
    }
    boolean uncertain =
        last.changes().stream().anyMatch(it -> !it.certain() && it.path().equals(step.path()));
    return switch (step.state()) {
      case RUNNING -> StepState.UNKNOWN;
      case WAITING -> uncertain ? StepState.UNKNOWN : StepState.NOT_RUN;
      case HELD -> uncertain ? StepState.UNKNOWN : StepState.FAILED;
      case PENDING -> StepState.NOT_RUN;
      case DONE, SKIPPED, FAILED, TIMED_OUT, DENIED, UNKNOWN, NOT_RUN -> step.state();
    };
  }
}
