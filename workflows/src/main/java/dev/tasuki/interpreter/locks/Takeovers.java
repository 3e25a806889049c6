package dev.tasuki.interpreter.locks;

import dev.tasuki.interpreter.context.Node;
import dev.tasuki.interpreter.context.Run;
import dev.tasuki.interpreter.gates.Gatekeeper;
import dev.tasuki.interpreter.state.FormMemory;
import dev.tasuki.interpreter.state.GateMemory;
import dev.tasuki.interpreter.state.LockMemory;
import dev.tasuki.interpreter.state.StepMemory;
import dev.tasuki.interpreter.state.StepPhase;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.record.TakeRecord;
import java.util.List;
import java.util.Optional;

/**
 * A lock is taken from a run that waits for people, by one of them. The run itself judges whether
 * it waits, so that nothing of it can be under way when another run has the lock.
 */
final class Takeovers {
  private final Run run;
  private final Gatekeeper gates;
  private final Locks locks;

  Takeovers(Run run, Gatekeeper gates, Locks locks) {
    this.run = run;
    this.gates = gates;
    this.locks = locks;
  }

  /** Changes nothing. */
  void check(TakeRecord take) {
    run.clicks.checkRun(take.workflowId(), take.firstRunId());
    if (run.clicks.told(take.clickId(), take.person()).isPresent()) {
      return;
    }
    if (take.reason().isBlank()) {
      throw new RunbookException(
          RunbookError.REASON_MISSING, "to take a lock needs a reason; say why in one sentence");
    }
    LockMemory lock = run.memory.locks.get(take.key());
    if (lock == null || !lock.held || run.memory.outcome.isPresent()) {
      throw kept("this run does not have the lock \"" + Run.cut(take.key(), 200) + "\" now");
    }
    if (lock.holder.isPresent()) {
      throw kept("this run has the lock with " + lock.holder.get() + ", which waits for it");
    }
    List<Node> users = users(lock);
    Optional<String> busy =
        run.memory.pending.values().stream()
            .filter(pending -> pending.purpose().works())
            .flatMap(pending -> run.tree.find(pending.path()).stream())
            .filter(node -> node.aside() || users.stream().anyMatch(node::inside))
            .map(run::label)
            .findFirst();
    if (busy.isPresent()) {
      throw kept("the run is at work under it: " + busy.get() + "; wait for it, or abort the run");
    }
    if (users.stream().noneMatch(this::waitsForPeople)) {
      throw kept("the run waits for no person under it; it gives the lock back by itself");
    }
  }

  private List<Node> users(LockMemory lock) {
    return lock.users().map(run.tree::node).toList();
  }

  private static RunbookException kept(String why) {
    return new RunbookException(RunbookError.LOCK_KEPT, why);
  }

  private boolean waitsForPeople(Node owner) {
    boolean asks =
        run.tree.body().stream()
            .filter(node -> node.inside(owner) || owner.inside(node))
            .map(node -> node.path)
            .anyMatch(
                path ->
                    Optional.ofNullable(run.memory.gates.get(path))
                            .filter(gate -> gate.state == GateMemory.State.OPEN)
                            .isPresent()
                        || Optional.ofNullable(run.memory.forms.get(path))
                            .filter(form -> form.state == FormMemory.State.OPEN)
                            .isPresent());
    return asks
        || run.memory.steps.entrySet().stream()
            .filter(step -> step.getValue().hold.isPresent())
            .flatMap(step -> run.tree.find(step.getKey()).stream())
            .anyMatch(node -> node.aside() || node.inside(owner));
  }

  /** What was asked, or approved, under the lock counts no more. */
  void carryOut(TakeRecord take) {
    String by =
        "The lock %s was taken by %s: %s"
            .formatted(take.key(), take.person().name(), Run.cut(take.reason(), 200));
    List<Node> users = users(Optional.ofNullable(run.memory.locks.get(take.key())).orElseThrow());
    locks.forget(take.key());
    for (String path : List.copyOf(run.memory.gates.keySet())) {
      Node node = run.tree.node(path);
      if (users.stream().anyMatch(user -> node.inside(user) || user.inside(node))) {
        close(node, by);
      }
    }
    run.note(by);
    run.clicks.count(take.clickId(), take.person(), "Taken. The run that waits next has it now.");
  }

  private void close(Node node, String why) {
    GateMemory gate = run.gate(node);
    switch (gate.state) {
      case OPEN, PREPARING -> {
        gates.close(node);
        gate.waiters.stream()
            .map(run.tree::node)
            .map(run::step)
            .filter(step -> step.phase() instanceof StepPhase.AtGate)
            .forEach(Takeovers::again);
        gate.voided = Optional.of(why);
      }
      case PASSED -> {
        gate.state = GateMemory.State.CLOSED;
        gate.voided = Optional.of(why);
      }
      case DENIED, CLOSED -> {}
    }
  }

  /** By its way in, where the lock is asked for. */
  private static void again(StepMemory step) {
    step.detail = "";
    if (step.attempts == 0) {
      step.backToStart();
    } else {
      step.enter();
    }
  }
}
