package dev.tasuki.workflows.interpreter.walking;

import dev.tasuki.runbook.definition.ChildMode;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.WorkflowIds;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.Kept;
import dev.tasuki.workflows.interpreter.context.CauseDoubts;
import dev.tasuki.workflows.interpreter.context.LeftOpenWarnings;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Runs other runbooks as child runs, which have their own gates.
 *
 * <p>A child that failed has rolled itself back. One that succeeded is closed and can no longer
 * roll back. If its parent rolls back, the child's changes become a failed rollback, and responders
 * must confirm that they undid them manually.
 */
final class ChildSteps {
  private final Run run;

  ChildSteps(Run run) {
    this.run = run;
  }

  void enter(Node node, Step.Run step) {
    StepMemory memory = run.step(node);
    try {
      String id = run.templates.text(node, step.runbook());
      // A runbook chosen at run time was not validated with this run, so it is only proposed.
      boolean unchecked =
          run.memory.follows(RuleChange.UNCHECKED_RUNBOOK_IS_PROPOSED)
              && step.mode().filter(m -> m == ChildMode.DIAGNOSE).isPresent()
              && step.runbook().text().contains("${")
              && !run.runbook.runbooks().containsKey(id);
      boolean propose = unchecked || step.mode().filter(m -> m == ChildMode.PROPOSE).isPresent();
      if (propose) {
        run.propose(node, id, step.with());
        memory.result.keep(Kept.write(value(step, "proposed", new TreeMap<>())));
        run.over(node, StepState.DONE, Text.of("child.proposed", id));
        return;
      }
      if (run.size.holdIfFull(node)) {
        return;
      }
      PinnedRunbook child = pinned(id, run.target(node));
      memory.inputs.bind(
          run.size.checkedInputs(
              node,
              run.scope.given(child.definition().parameters(), step.with(), run.scope.of(node))));
      start(node, step, memory, child);
    } catch (RunbookException e) {
      run.ends.fail(node, e);
    }
  }

  private PinnedRunbook pinned(String id, Target target) {
    if (!run.runbook.runbooks().containsKey(id)) {
      throw new RunbookException(
          RunbookError.RUNBOOK_UNKNOWN, Text.of("child.not-pinned", Run.cut(id, 100)));
    }
    return run.runbook.child(id, target);
  }

  private void start(Node node, Step.Run step, StepMemory memory, PinnedRunbook child) {
    memory.calls.begin(run.now);
    memory.tries.send(run.now);
    String again = memory.calls.total() > 1 ? "." + memory.calls.total() : "";
    String parent = run.start.body().workflowId();
    String name = node.path.replace('/', '.') + again;
    String id =
        run.memory.follows(RuleChange.CHILD_IDS_FIT)
            ? WorkflowIds.ofChild(parent, name)
            : parent + ":" + name;
    StartRecord start =
        new StartRecord(
            id,
            child.digest(),
            memory.inputs.values(),
            run.target(node),
            run.start.body().requester(),
            mode(step),
            "run by " + run.start.body().workflowId() + " at " + node.path,
            run.start.body().alert(),
            run.now,
            run.start.body().bundle(),
            run.start.body().occasion());
    memory.showRunning();
    memory.say(Text.of("child.runs", id));
    if (mode(step) == Mode.EXECUTE && !node.aside()) {
      run.memory.push(RunMemory.Undoable.Kind.CHILD, node.path, UndoState.REGISTERED);
    }
    memory.act(
        run.child(
            node.path,
            start,
            child,
            step.await(),
            run.templates.label(node) + " · run " + id,
            run.altered.of(node, step.with()),
            new CauseDoubts(run).handedOn(node)));
    if (step.await()) {
      new CauseDoubts(run).beginChild(node, child.definition());
    }
  }

  private Mode mode(Step.Run step) {
    boolean diagnose = step.mode().filter(m -> m == ChildMode.DIAGNOSE).isPresent();
    return diagnose ? Mode.DIAGNOSE : run.start.body().mode();
  }

  void ended(Node node, Event.ChildEnded end) {
    StepMemory memory = run.step(node);
    Step.Run step = (Step.Run) node.step;
    memory.calls.end();
    if (!step.await()) {
      SortedMap<String, Object> value = new TreeMap<>();
      value.put("runId", end.runId());
      memory.result.keep(Kept.write(value));
      run.over(node, StepState.DONE, Text.of("child.started", end.runId()));
      return;
    }
    if (run.dryRun.on() && !gave(step, end)) {
      memory.result.simulate(Optional.empty());
    }
    new CauseDoubts(run).childEnded(node, end);
    new LeftOpenWarnings(run).inherit(end.runId(), end.message());
    memory.child.ended(
        run.memory.follows(RuleChange.ROLLBACK_ASKS_ABOUT_EVERY_CHILD)
            ? Stream.concat(memory.child.left().stream(), end.left().stream()).distinct().toList()
            : end.left(),
        end.caveat().equals(Optional.of(RunState.INCOMPLETE)));
    run.altered.received(end.outputs());
    run.altered.answered(node, end.alteredOutputs());
    if (memory.child.left().isEmpty()) {
      memory.tries.forget();
    } else if (end.outcome().good()) {
      memory.tries.succeed(true);
    } else {
      memory.tries.act();
      memory.tries.fail();
    }
    memory.result.keep(Kept.write(value(step, end.outcome().word(), end.outputs())));

    Text said = ending(end);
    if (end.outcome().good()) {
      run.over(node, StepState.DONE, said);
    } else if (run.memory.isEnding()) {
      run.over(node, StepState.FAILED, said);
    } else if (run.ends.stopping(node)) {
      run.ends.stopped(node, said);
    } else {
      run.ends.fail(node, RunbookError.CHILD_FAILED, said, StepState.FAILED);
    }
  }

  private static Text ending(Event.ChildEnded end) {
    String id = end.runId();
    Text result = end.message();
    return switch (end.outcome()) {
      case DONE -> Text.of("child.done", id, result);
      case NO_ACTION -> Text.of("child.no-action", id, result);
      case HANDED_OVER -> Text.of("child.handed-over", id, result);
      case REFUSED -> Text.of("child.refused", id, result);
      case FAILED -> Text.of("child.failed", id, result);
      case DENIED -> Text.of("child.denied", id, result);
      case ABORTED -> Text.of("child.aborted", id, result);
      default -> Text.of("child.ended", id, end.outcome().word(), result);
    };
  }

  private boolean gave(Step.Run step, Event.ChildEnded end) {
    RunbookDefinition child = run.runbook.runbooks().get(step.runbook().text());
    return child != null && end.outputs().keySet().containsAll(child.outputs().keySet());
  }

  /** Builds the step's result. Outputs are optionals if the child may end before its last step. */
  private SortedMap<String, Object> value(
      Step.Run step, String outcome, SortedMap<String, Object> given) {
    SortedMap<String, Object> value = new TreeMap<>();
    given.forEach((name, json) -> value.put(name, Kept.read(json)));
    Optional<RunbookDefinition> definition =
        Optional.ofNullable(run.runbook.runbooks().get(step.runbook().text()));
    boolean partly = step.mode().filter(mode -> mode != ChildMode.EXECUTE).isPresent();
    if (definition.filter(child -> partly || Outline.of(child).mayFinish()).isPresent()) {
      definition
          .get()
          .outputs()
          .keySet()
          .forEach(name -> value.put(name, Optional.ofNullable(value.get(name))));
    }
    value.put("outcome", outcome);
    return value;
  }

  /** Handles a child run that could not be started. */
  void failed(Node node, CallFailure failure) {
    ended(
        node,
        new Event.ChildEnded(
            "",
            run.start.body().workflowId() + ":" + node.path,
            RunState.FAILED,
            failure.message(),
            new TreeMap<>(),
            List.of(),
            Alterations.NONE));
  }
}
