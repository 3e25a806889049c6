package dev.tasuki.simulator;

import dev.tasuki.activities.trust.ChildOrder;
import dev.tasuki.activities.trust.ExecutionStart;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.protocol.lock.LockAnswer;
import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.testrunner.simulation.SimulatedClock;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import dev.tasuki.workflows.run.ChildRuns;
import dev.tasuki.workflows.run.Lineages;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.RunOutcome;
import dev.tasuki.workflows.run.TaskQueues;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The part of Temporal that runs rely on, with the faults that it can have. */
final class SimulatedTemporal implements Engine {
  final Scene scene;
  final Database database;
  final SimulatedLocks locks = new SimulatedLocks(this);
  final int rules;

  /** The latest execution of each run. */
  final SortedMap<String, SimulatedExecution> runs = new TreeMap<>();

  /** When a run was reset, or history was lost. */
  final List<Instant> setBacks = new ArrayList<>();

  final ChangeTries tries = new ChangeTries();

  /** The runs that show that they wait for a lock. */
  final Set<String> atLocks = new HashSet<>();

  Instant noWorkerUntil = Instant.MIN;

  /** When a run last turned to another step. */
  Instant advanced;

  private final Map<String, ExecutionStart> beginnings = new HashMap<>();
  private final Map<String, Awaited> awaited = new HashMap<>();
  private final Set<List<Object>> begun = new HashSet<>();
  private int executions;

  private record Awaited(SimulatedExecution parent, RunOrder.StartChild order) {}

  SimulatedTemporal(Scene scene, int rules) {
    this.scene = scene;
    this.rules = rules;
    this.database = new Database(scene.clock);
    this.advanced = scene.now();
  }

  SimulatedExecution latest(String run) {
    return Objects.requireNonNull(runs.get(run));
  }

  Optional<SimulatedExecution> open(String run) {
    return Optional.ofNullable(runs.get(run)).filter(SimulatedExecution::isOpen);
  }

  @Override
  public void start(RunInput input) {
    start(input, Optional.empty());
  }

  private void start(RunInput input, Optional<ExecutionStart.Parent> parent) {
    String id = newRunId();
    add(input, new Lineages.RunIds(id, id, id), parent, new Doubts(), scene.now()).begin();
  }

  /**
   * Adds the next execution of a chain. One that is reset keeps the first event, with its run id
   * and its time.
   */
  SimulatedExecution succeed(
      SimulatedExecution before, RunInput input, Optional<String> original, Doubts doubts) {
    String id = newRunId();
    return add(
        input,
        new Lineages.RunIds(before.ids.first(), original.orElse(id), id),
        before.start.parent(),
        doubts,
        original.isPresent() ? before.start.at() : scene.now());
  }

  private String newRunId() {
    executions++;
    return "execution-" + executions;
  }

  private SimulatedExecution add(
      RunInput input,
      Lineages.RunIds ids,
      Optional<ExecutionStart.Parent> parent,
      Doubts doubts,
      Instant began) {
    StartRecord signed = input.start().body();
    ExecutionStart start =
        new ExecutionStart(
            signed.workflowId(),
            ids.current(),
            input.runbook().definition().id(),
            TaskQueues.DEFAULT,
            ids.first(),
            began,
            Optional.of(
                new ExecutionStart.Input(
                    input.start(),
                    input.runbook(),
                    input.carried().isPresent(),
                    signed.definitionDigest(),
                    input.descent())),
            "",
            parent,
            scene.failover.replication().version());
    SimulatedExecution execution = new SimulatedExecution(this, input, ids, start, doubts);
    database.put(beginnings, ids.current(), start);
    database.put(runs, signed.workflowId(), execution);
    return execution;
  }

  void startChild(SimulatedExecution parent, RunOrder.StartChild order, Lineage lineage) {
    String id = order.start().workflowId();
    if (!parent.isOpen() || open(id).isPresent()) {
      parent.take(ChildRuns.failed(order, new IllegalStateException(id + " is running already")));
      return;
    }
    if (order.await()) {
      database.put(awaited, id, new Awaited(parent, order));
    } else {
      database.soon(() -> parent.take(ChildRuns.started(order)));
    }
    start(
        RunInput.ofChild(order, false, Optional.of(lineage), Optional.empty())
            .with(parent.descent().map(it -> it.forChild(parent.reference, parent.ids.current()))),
        Optional.of(new ExecutionStart.Parent(parent.id(), parent.ids.current())));
  }

  void ended(SimulatedExecution run, RunOutcome outcome) {
    scene.say(
        "%s ends as %s: %s", run.id(), outcome.outcome().word(), outcome.messageText().english());
    advanced = scene.now();
    Awaited by = awaited.get(run.id());
    if (by != null) {
      Event end = ChildRuns.ended(by.order, outcome);
      database.soon(() -> by.parent.take(end));
    }
    database.after(Duration.ofMinutes(1), () -> locks.bury(run.reference));
  }

  void called(String run, RunOrder.Call order) {
    if (order.input() instanceof ActionCall call) {
      StepId step = new StepId(run, call.step());
      if (begun.add(List.of(step, call.group(), order.kind(), scene.disturbedUntil))) {
        advanced = scene.now();
      }
      tries.add(step, call.input(), call.group());
    }
  }

  /** A try that is held at a guard or a lock has made no call, but can be marked as done. */
  void markedAsDone(StepId step, HeldStep held) {
    StepMemory memory = latest(step.run()).interpreter().memory().steps().get(step.path());
    tries.add(step, held.input(), Objects.requireNonNull(memory).calls.group());
  }

  void shown(Engine.Questions asked) {
    for (HeldStep held : asked.open().held()) {
      new ApprovalChecks(scene).held(new StepId(asked.run().workflowId(), held.path()), held);
    }
    if (asked.open().locks().stream().anyMatch(lock -> !lock.held())) {
      atLocks.add(asked.run().workflowId());
    } else if (atLocks.remove(asked.run().workflowId())) {
      advanced = scene.now();
    }
    scene.responders.notice(asked);
  }

  void mayInterrupt(String run, String point, double chance) {
    scene
        .interruption(run, point, chance)
        .ifPresent(it -> scene.clock.after(SimulatedClock.LATENCY, it));
  }

  @Override
  public Optional<Engine.Questions> questions(String id) {
    return open(id).map(run -> new Engine.Questions(run.reference, run.interpreter().openItems()));
  }

  @Override
  public boolean update(String id, Event event) {
    return open(id).filter(run -> run.offer(event)).isPresent();
  }

  @Override
  public void signal(String id, Event event) {
    database.soon(() -> update(id, event));
  }

  @Override
  public void cancel(String id) {
    open(id)
        .filter(run -> !run.wasCancelled())
        .ifPresent(run -> run.take(new Event.CancelledOutside("")));
  }

  @Override
  public LockAnswer requestLock(LockRequest request) {
    database.soon(() -> locks.take(request));
    return new LockAnswer(request.key());
  }

  @Override
  public boolean suffer(Fault fault, String id, int degree) {
    switch (fault) {
      case CONTINUES_AS_NEW -> {
        return open(id).filter(SimulatedExecution::rest).isPresent();
      }
      case NO_WORKER -> {
        noWorkerUntil = scene.now().plus(Interruptions.length(degree));
        scene.disturbFor(Interruptions.length(degree));
        return true;
      }
      case TERMINATED -> {
        Optional<SimulatedExecution> root = open(id.split(":", 2)[0]);
        root.ifPresent(run -> {
          run.terminate();
          database.after(Duration.ofMillis(100L * degree), () -> locks.bury(run.reference));
          database.after(Duration.ofMinutes(1), () -> locks.bury(run.reference));
        });
        return root.isPresent();
      }
      case RESET -> {
        Optional<SimulatedExecution> root = open(id.split(":", 2)[0]);
        if (root.isEmpty()) {
          return false;
        }
        root.get().reset(degree);
      }
      default -> {
        if (fault == Fault.FAILOVER) {
          scene.failover.happen(degree);
        } else if (!new Exemptions(scene, this).hasJournal()) {
          return false;
        }
        database.lose(degree + degree * degree / 6);
        scene.switches.rebuild();
        List.copyOf(runs.values()).forEach(SimulatedExecution::afterTask);
      }
    }
    setBacks.add(scene.now());
    scene.statements.setBack();
    return true;
  }

  @Override
  public Optional<ExecutionStart> beginning(String workflowId, String runId) {
    // Its retention is so short that it deletes a first execution as soon as another follows.
    boolean continued = open(workflowId).flatMap(run -> run.input.carried()).isPresent();
    return Optional.ofNullable(beginnings.get(runId))
        .or(() -> open(workflowId).filter(_ -> runId.isEmpty()).map(run -> run.start))
        .filter(it -> !continued || !it.runId().equals(it.firstRunId()));
  }

  @Override
  public Optional<ChildOrder> childOrder(String workflowId, String runId, String child) {
    return Optional.ofNullable(runs.get(child)).map(run -> new ChildOrder(run.start.type(), ""));
  }
}
