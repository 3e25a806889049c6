package dev.tasuki.workflows.interpreter.views;

import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.view.CleanUp;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.changes.ChangeOutcome;
import dev.tasuki.workflows.interpreter.context.ChangeList;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.StepBindings;
import dev.tasuki.workflows.interpreter.context.SystemChanges;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of a run, computed from its steps and its {@link ChangeList}.
 *
 * @param caveat what its state alone would hide; see {@link RunState#shown}
 */
public record RunResult(Text message, Optional<String> caveat) {
  private static final int LONGEST_REASON = 800;

  /** Computes the final result. If the history has lost changes, it never says that none remain. */
  public static RunResult of(Run run, RunMemory.Ending ending, boolean hasForgotten) {
    return new TimedResult(run).addedTo(ofSteps(run, ending, hasForgotten), ending);
  }

  private static RunResult ofSteps(Run run, RunMemory.Ending ending, boolean hasForgotten) {
    Text said = run.ends.result(ending);
    boolean current = run.memory.follows(RuleChange.RESULT_COMES_FROM_THE_CHANGES);
    boolean computed = current && !run.dryRun.on();
    if (computed && ending.outcome() == RunState.DONE && ending.stop()) {
      Text stopped = said.replace(Text.of("ending.all-done"), Text.of("result.stopped-in-cleanup"));
      Text whole = new MissedSteps(run).inWords().map(it -> remarked(stopped, it)).orElse(stopped);
      return new RunResult(
          ending.leave()
              ? afterLeaving(run, whole, hasForgotten)
              : afterRollback(run, whole, hasForgotten),
          Optional.of(RunState.INCOMPLETE));
    }
    if (ending.leave()) {
      return new RunResult(afterLeaving(run, said, hasForgotten), Optional.empty());
    }
    if (computed && ending.outcome() == RunState.DONE) {
      Optional<Text> missed = new MissedSteps(run).inWords();
      LoopCoverage loops = new LoopCoverage(run);
      List<Text> remarks =
          Stream.concat(missed.stream(), loops.remarks(!ofSystems(run).isEmpty()).stream())
              .toList();
      return new RunResult(
          Optional.of(Text.sentences(remarks))
              .filter(_ -> !remarks.isEmpty())
              .map(it ->
                  run.memory.report.outputs().isPresent()
                      ? Text.of("result.sentence", it)
                      : remarked(said, it))
              .orElse(said),
          Optional.of(RunState.INCOMPLETE).filter(_ -> missed.isPresent() || loops.leavesWork()));
    }
    if (!current || ending.outcome().good()) {
      return new RunResult(said, Optional.empty());
    }
    // A dry run changes nothing, but its checks read the real target.
    return new RunResult(
        computed ? afterRollback(run, said, hasForgotten) : said,
        Optional.of(RunState.CHECK_FAILED)
            .filter(_ -> ending.outcome() == RunState.REFUSED && hasFailedCheck(run)));
  }

  private static Text afterLeaving(Run run, Text said, boolean hasForgotten) {
    List<String> left = run.changes.remaining();
    if (!left.isEmpty()) {
      return Text.of("ending.with-left-changes", said, left);
    }
    if (hasForgotten || run.changes.hasChildren() || !run.changes.all().isEmpty()) {
      return afterRollback(run, said, hasForgotten);
    }
    List<String> cleanups = run.changes.ofCleanups();
    return cleanups.isEmpty()
        ? Text.of("run.nothing-changed", said)
        : remarked(said, Text.of("result.only-cleanups", String.join(", ", cleanups)));
  }

  private static Text afterRollback(Run run, Text said, boolean hasForgotten) {
    List<ChangeList.ChangedStep> all = ofSystems(run);
    List<ChangeList.ChangedStep> left =
        all.stream().filter(it -> it.undo() != UndoState.UNDONE).toList();
    List<Text> parts = new ArrayList<>();
    if (all.size() > left.size()) {
      parts.add(Text.of("result.undone", all.size() - left.size()));
    }
    if (left.stream()
        .flatMap(it -> new CleanUps(run).of(it.node()).stream())
        .anyMatch(CleanUp::done)) {
      parts.add(Text.of("result.cleaned-up", left.size()));
    } else if (!left.isEmpty()) {
      boolean none = left.stream().allMatch(it -> it.undo() == UndoState.NONE);
      parts.add(Text.of(none ? "result.remain-without-undo" : "result.remain", left.size()));
    }
    long unsure =
        left.stream()
            .map(it -> run.step(it.node()).tries.outcome())
            .filter(
                it -> it instanceof ChangeOutcome.Unfinished || it instanceof ChangeOutcome.Unknown)
            .count();
    if (unsure > 0) {
      parts.add(Text.of("result.unsure", unsure));
    }
    if (run.changes.hasChildren()) {
      parts.add(Text.of("result.children"));
    } else if (left.isEmpty()) {
      return run.memory
          .onceUndone()
          .filter(_ -> !hasForgotten && !run.memory.ending().orElseThrow().stop())
          .map(undone -> all.isEmpty() ? remarked(said, Text.of("result.nothing-to-undo")) : undone)
          .orElse(said);
    }
    return remarked(said, Text.sentences(parts));
  }

  private static Text remarked(Text said, Text remark) {
    return Text.of("result.remarked", Run.cut(said, LONGEST_REASON), remark);
  }

  /** In a runbook with changes, an {@code assert} before the first one is only a precondition. */
  private static boolean hasFailedCheck(Run run) {
    boolean found =
        run.tree.body().stream()
            .anyMatch(node ->
                node.step instanceof Step.Assert check
                    && check.head().onFailure() != OnFailure.CONTINUE
                    && run.step(node).state() == StepState.FAILED
                    && StepBindings.read(check.condition()).stream()
                        .anyMatch(it ->
                            Stream.of("steps", "vars", "state", "failure").anyMatch(it::isOf)));
    return found
        && (!ofSystems(run).isEmpty()
            || run.tree.outline().placedSteps().stream()
                .noneMatch(it -> SystemChanges.includes(run.runbook, it.step())));
  }

  private static List<ChangeList.ChangedStep> ofSystems(Run run) {
    return run.changes.all().stream()
        .filter(it -> SystemChanges.includes(run.runbook, it.node().step))
        .toList();
  }
}
