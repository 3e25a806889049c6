package dev.tasuki.workflows.interpreter.locks;

import dev.tasuki.runs.signed.TakeRecord;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.context.Node;
import dev.tasuki.workflows.interpreter.context.Run;
import dev.tasuki.workflows.interpreter.gates.Gatekeeper;
import dev.tasuki.workflows.interpreter.state.FormMemory;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.LockMemory;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.interpreter.state.StepPhase;
import java.util.List;
import java.util.Optional;

/**
 * Lets a responder take a lock from a run that is waiting for responders. The run itself checks
 * that it is waiting, so it has nothing in flight when another run gets the lock.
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

  /** Validates a takeover, without side effects. */
  void check(TakeRecord take) {
    run.clicks.checkRun(take.workflowId(), take.firstRunId());
    if (run.clicks.told(take.clickId(), take.person()).isPresent()) {
      return;
    }
    if (take.reason().isBlank()) {
      throw new RunbookException(RunbookError.REASON_MISSING, Text.of("reason.lock"));
    }
    LockMemory lock = run.memory.locks.byKey().get(take.key());
    if (lock == null || !lock.held || run.memory.outcome().isPresent()) {
      throw kept(Text.of("takeover.not-holder", Run.cut(take.key(), 200)));
    }
    if (lock.holder.isPresent()) {
      throw kept(Text.of("takeover.shared", lock.holder.get()));
    }
    List<Node> users = users(lock);
    Optional<String> busy =
        run.memory.pending.stream()
            .filter(pending -> pending.purpose().works())
            .flatMap(pending -> run.tree.find(pending.path()).stream())
            .filter(node -> node.aside() || users.stream().anyMatch(node::inside))
            .map(run.templates::label)
            .findFirst();
    if (busy.isPresent()) {
      throw kept(Text.of("takeover.at-work", busy.get()));
    }
    if (users.stream().noneMatch(this::waitsForPeople)) {
      throw kept(Text.of("takeover.not-waiting"));
    }
  }

  private List<Node> users(LockMemory lock) {
    return lock.users().map(run.tree::node).toList();
  }

  private static RunbookException kept(Text why) {
    return new RunbookException(RunbookError.LOCK_KEPT, why);
  }

  private boolean waitsForPeople(Node owner) {
    boolean asks =
        run.tree.body().stream()
            .filter(node -> node.inside(owner) || owner.inside(node))
            .map(node -> node.path)
            .anyMatch(path ->
                Optional.ofNullable(run.memory.gates().get(path))
                        .filter(GateMemory::isOpen)
                        .isPresent()
                    || Optional.ofNullable(run.memory.forms().get(path))
                        .filter(form -> form.state == FormMemory.State.OPEN)
                        .isPresent());
    return asks
        || run.memory.steps().entrySet().stream()
            .filter(step -> step.getValue().holds.current().isPresent())
            .flatMap(step -> run.tree.find(step.getKey()).stream())
            .anyMatch(node -> node.aside() || node.inside(owner));
  }

  /** Releases the lock, and invalidates the approval requests and approvals made under it. */
  void carryOut(TakeRecord take) {
    Text by =
        Text.of("takeover.done", take.key(), take.person().name(), Run.cut(take.reason(), 200));
    List<Node> users =
        users(Optional.ofNullable(run.memory.locks.byKey().get(take.key())).orElseThrow());
    locks.forget(take.key());
    for (String path : List.copyOf(run.memory.gates().keySet())) {
      Node node = run.tree.node(path);
      if (users.stream().anyMatch(user -> node.inside(user) || user.inside(node))) {
        close(node, by);
      }
    }
    run.note(by);
    run.clicks.count(take.clickId(), take.person(), Text.of("answer.lock"));
  }

  private void close(Node node, Text why) {
    GateMemory gate = run.gate(node);
    List<String> waiters = gate.asking() ? gate.waiters() : List.of();
    gates.invalidate(node, why);
    waiters.stream()
        .map(run.tree::node)
        .map(run::step)
        .filter(step -> step.phase() instanceof StepPhase.AtGate)
        .forEach(Takeovers::again);
  }

  /** Re-enters the step, so that it requests the lock again. */
  private static void again(StepMemory step) {
    step.say(Text.EMPTY);
    if (step.calls.total() == 0) {
      step.backToStart();
    } else {
      step.enter();
    }
  }
}
