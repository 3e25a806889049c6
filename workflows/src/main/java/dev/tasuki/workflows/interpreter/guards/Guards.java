package dev.tasuki.workflows.interpreter.guards;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.context.Walk;
import dev.tasuki.workflows.interpreter.state.Hold;
import dev.tasuki.workflows.interpreter.state.PremiseMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks a step's guards just before it starts. Within a run, only one step at a time is between
 * this check and its first attempt. Between runs, locks provide that exclusion.
 */
public final class Guards {
  private final Run run;
  private final Premise premise;
  private final PremiseWatch watch;

  public Guards(Run run) {
    this.run = run;
    this.premise = new Premise(run, this);
    this.watch = new PremiseWatch(run, this, premise);
  }

  /** The result of checking all of a step's guards. */
  sealed interface Reading {
    record UnderWay() implements Reading {}

    record Passes() implements Reading {}

    /**
     * A guard is false or could not be checked.
     *
     * @param guard its id; empty if its parameters could not be evaluated
     */
    record Fails(RunbookError code, String guard, Text detail) implements Reading {
      Text inWords() {
        return guard.isEmpty() ? detail : Text.of("run.guard", guard, detail);
      }
    }
  }

  /** Whether the premise or any guard must be checked before this step. */
  public boolean wanted(Node node) {
    return premise.wanted(node) || guarded(node);
  }

  /** Guards apply before a disruptive action, a child run, and a group or block with a gate. */
  private boolean guarded(Node node) {
    if (node.aside()
        || run.start.body().mode() == Mode.DIAGNOSE
        || run.tree.guards(node).isEmpty()) {
      return false;
    }
    return switch (node.step) {
      case Step.Action _ -> run.tree.risk(node).atLeast(Risk.DISRUPTIVE);
      case Step.Run _ -> true;
      case Step.Composite _, Step.Block _ -> node.gate().isPresent();
      case Step.Leaf _ -> false;
    };
  }

  /** Starts a new check, and discards the results of earlier ones. */
  public void begin(Node node) {
    forget(node);
    boolean withPremise = premise.wanted(node);
    if (withPremise) {
      run.readPremise();
    }
    run.step(node).readGuards(withPremise ? run.memory.premise.asked : 0);
  }

  void forget(Node node) {
    for (Node guard : run.tree.guards(node)) {
      run.forget(guard);
    }
  }

  /** Whether the premise and all guards let the step begin; a failing one holds it. */
  public boolean advance(Node node, Walk walk) {
    if (!premiseHolds(node)) {
      return false;
    }
    if (!guarded(node)) {
      return true;
    }
    Optional<String> other = run.memory.guarding().filter(path -> !path.equals(node.path));
    if (other.isPresent()) {
      run.step(node).say(Text.of("guards.queued", other.get()));
      return false;
    }
    run.memory.turnToGuardsOf(Optional.of(node.path));
    return switch (read(node, walk)) {
      case Reading.UnderWay _ -> false;
      case Reading.Passes _ -> {
        release();
        yield true;
      }
      case Reading.Fails fails -> {
        release();
        run.ends.hold(node, Hold.Kind.STEP, fails.code(), fails.inWords(), false);
        yield false;
      }
    };
  }

  private boolean premiseHolds(Node node) {
    StepMemory step = run.step(node);
    if (step.awaitedPremise() == 0) {
      return true;
    }
    if (!premise.read(step.awaitedPremise())) {
      return false;
    }
    step.premiseRead();
    Optional<PremiseMemory.Failure> problem = premise.problem();
    problem.ifPresent(no -> run.ends.hold(node, Hold.Kind.STEP, no.code(), no.whyText(), false));
    return problem.isEmpty();
  }

  /** Reads the guards around a step, one after the other. */
  Reading read(Node node, Walk walk) {
    List<Node> covers = covers(node);
    List<Node> guards = run.tree.guards(node);
    for (int i = 0; i < guards.size(); i++) {
      Node guard = guards.get(i);
      try {
        bindParameters(guard, covers.get(i));
      } catch (RunbookException e) {
        return new Reading.Fails(e.error(), "", e.text());
      }
      if (!walk.advance(guard)) {
        return new Reading.UnderWay();
      }
      StepMemory read = run.step(guard);
      if (read.state() != StepState.DONE) {
        return new Reading.Fails(
            read.error().orElse(RunbookError.ASSERT_FAILED),
            run.tree.guard(guard).id(),
            read.detail());
      }
    }
    return new Reading.Passes();
  }

  private void bindParameters(Node guard, Node cover) {
    StepMemory step = run.step(guard);
    if (step.inside.entered()) {
      return;
    }
    Node origin = guard.origin.orElseThrow();
    GuardUse use =
        cover
            .step
            .cover()
            .guards()
            .get(run.tree.guards(origin).indexOf(guard) - covers(origin).indexOf(cover));
    step.inputs.bind(
        run.scope.given(run.tree.guard(guard).parameters(), use.with(), run.scope.of(cover)));
    step.inside.enter();
  }

  /** Returns, for each guard, the step that declares it. */
  private List<Node> covers(Node node) {
    List<Node> covers = new ArrayList<>();
    for (Node cover : node.outwards().reversed()) {
      cover.step.cover().guards().forEach(_ -> covers.add(cover));
    }
    return covers;
  }

  void release() {
    run.memory.turnToGuardsOf(Optional.empty());
    run.again = true;
  }

  /** Whether the premise still applies. */
  public boolean premiseCounts() {
    return premise.counts();
  }

  /** Advances the premise check, and returns whether one has just completed. */
  public boolean advancePremise(Walk walk) {
    // The periodic watch yields to a requested check, and resumes after it.
    watch.advance(walk);
    boolean read = premise.advance(walk);
    if (read && !run.memory.isEnding()) {
      watch.advance(walk);
    }
    return read;
  }

  /** The reason why the premise could not be checked, if any. */
  public Optional<PremiseMemory.Failure> premiseProblem() {
    return premise.problem();
  }

  public void dropPremise(Walk walk) {
    watch.drop(walk);
    premise.drop(walk);
  }
}
