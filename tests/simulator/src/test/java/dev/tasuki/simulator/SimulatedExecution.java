package dev.tasuki.simulator;

import com.google.common.collect.Comparators;
import dev.tasuki.activities.trust.ExecutionStart;
import dev.tasuki.protocol.activity.Descent;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.run.RollbackPreview;
import dev.tasuki.testrunner.simulation.SimulatedClock;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.interpreter.Interpreter;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.interpreter.protocol.SizeLimits;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.run.CallSharing;
import dev.tasuki.workflows.run.Carried;
import dev.tasuki.workflows.run.Lineages;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.RunOperations;
import dev.tasuki.workflows.run.RunOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One execution of a run: the real interpreter, its history, and what {@code RunbookWorkflow} does
 * with its orders.
 */
final class SimulatedExecution {
  /** A story reaches these only with {@link Fault#RESULT_LARGE}. */
  static final SizeLimits LIMITS = new SizeLimits(40_000, 20_000);

  private static final int MOST_AT_ONCE = 200;

  final RunInput input;
  final Lineages.RunIds ids;
  final RunReference reference;
  final ExecutionStart start;
  final List<Entry> history = new ArrayList<>();

  private final SimulatedTemporal temporal;
  private final Scene scene;
  private final Database database;
  private final Doubts inherited;
  private final Database.Cell<Boolean> open;
  private final Map<String, Runnable> cancellations = new HashMap<>();
  private final Deque<Event> inbox = new ArrayDeque<>();
  private final Deque<RunOrder> ordered = new ArrayDeque<>();
  private final Set<String> alone = new HashSet<>();

  /** By call, the doubts that forbade it when it was ordered. */
  private final Map<String, Set<String>> doubtsOfCalls = new HashMap<>();

  private Optional<State> cached = Optional.empty();
  private boolean working;

  /**
   * An event and the orders that followed. Without an event, the run began to drain for
   * continue-as-new.
   */
  record Entry(Instant at, Optional<Event> event, List<RunOrder> orders) {}

  private record State(Interpreter interpreter, Doubts doubts) {}

  SimulatedExecution(
      SimulatedTemporal temporal,
      RunInput input,
      Lineages.RunIds ids,
      ExecutionStart start,
      Doubts inherited) {
    this.temporal = temporal;
    this.scene = temporal.scene;
    this.database = temporal.database;
    this.input = input;
    this.ids = ids;
    this.start = start;
    this.inherited = inherited;
    reference = new RunReference(start.workflowId(), ids.first(), start.type());
    open = database.cell(false);
    open.set(true);
  }

  String id() {
    return reference.workflowId();
  }

  Optional<Descent> descent() {
    return input.descentOf(
        ids.first(), start.parent().map(ExecutionStart.Parent::runId), start.at());
  }

  boolean isOpen() {
    return open.get();
  }

  Interpreter interpreter() {
    return state().interpreter;
  }

  private State state() {
    cached = cached.or(() -> Optional.of(replay()));
    return cached.orElseThrow();
  }

  private State replay() {
    RunMemory memory =
        input.carried().isPresent()
            ? Json.read(Json.write(input.memory()), RunMemory.class)
            : input.memory();
    State state =
        new State(
            new Interpreter(
                input.runbook(),
                input.start(),
                reference,
                Lineages.of(input, ids),
                memory,
                start.at(),
                LIMITS),
            inherited.copy());
    for (Entry entry : history) {
      if (entry.event.isEmpty()) {
        state.interpreter.rest();
        continue;
      }
      List<RunOrder> orders = state.interpreter.handle(entry.event.get(), entry.at);
      Invariant.ENDS_OR_ASKS.require(
          orders.size() == entry.orders.size(), "the history does not replay", entry.event);
      state.doubts.learn(entry.event.get(), orders, entry.at);
    }
    return state;
  }

  void begin() {
    take(input.carried().isPresent() ? new Event.Continued() : new Event.Started(temporal.rules));
  }

  /** Takes an update or a signal, unless the run's validation refuses it. */
  boolean offer(Event event) {
    Interpreter run = interpreter();
    try {
      switch (event) {
        case Event.Decided it -> run.check(it.decision().body(), scene.now());
        case Event.Commanded it -> run.check(it.command().body());
        case Event.FormAnswered it -> run.check(it.answer().body(), scene.now());
        case Event.LockTaken it -> run.check(it.take().body());
        case Event.Switched it -> run.check(it.order().body());
        default -> {}
      }
    } catch (RunbookException refusal) {
      scene.say("%s refuses: %s", id(), refusal.text());
      return false;
    }
    if (event instanceof Event.Commanded it
        && (it.command().body().undo() || it.command().body().wayOn() == WayOn.UNDO)) {
      scene.statements.previews.put(id(), RollbackPreview.of(run.view().changes()));
    }
    if (event instanceof Event.Decided
        || (event instanceof Event.Commanded it
            && !(it.command().body().step().equals(HeldStep.CANCELLATION)
                && it.command().body().wayOn() == WayOn.RETRY))) {
      scene.failover.answered(id());
    }
    take(event);
    return true;
  }

  /** Does what one workflow task does. */
  void take(Event event) {
    take(new CallSharing.Outcome(List.of(event), List.of(), List.of()));
  }

  void take(CallSharing.Outcome outcome) {
    inbox.addAll(outcome.events());
    outcome.alone().forEach(it -> alone.add(it.id()));
    Stream.concat(outcome.alone().stream(), outcome.putOff().stream())
        .filter(it -> interpreter().awaits(it.id()))
        .forEach(ordered::add);
    if (working) {
      return;
    }
    working = true;
    do {
      handleInbox();
      obeyAll();
    } while (!inbox.isEmpty() && isOpen());
    inbox.clear();
    working = false;
    afterTask();
  }

  private void handleInbox() {
    while (!inbox.isEmpty() && isOpen()) {
      Event next = inbox.removeFirst();
      boolean wasEnding = interpreter().memory().isEnding();
      List<RunOrder> orders = interpreter().handle(next, scene.now());
      state().doubts.learn(next, orders, scene.now());
      Invariant.APPROVED.require(
          !(next instanceof Event.CancelledOutside)
              || wasEnding
              || !interpreter().memory().isEnding(),
          "a cancellation that nobody has signed ends a run",
          id());
      new SizeChecks(scene, id(), interpreter().memory()).check(orders);
      append(new Entry(scene.now(), Optional.of(next), orders));
      orders.forEach(this::queue);
    }
  }

  private void queue(RunOrder order) {
    if (order instanceof RunOrder.Call call) {
      doubtsOfCalls.put(call.id(), state().doubts.beside(call, scene.now()));
    }
    ordered.add(order);
  }

  private void obeyAll() {
    while (!ordered.isEmpty()) {
      obey(ordered.removeFirst());
    }
  }

  private void call(RunOrder.Call call) {
    boolean shares =
        scene.sharesCalls
            && !alone.remove(call.id())
            && interpreter().memory().follows(RuleChange.ITEMS_SHARE_CALLS);
    Optional<CallSharing.Shared> shared =
        shares ? new CallSharing(2).take(call, ordered) : Optional.empty();
    SimulatedActivity activity = new SimulatedActivity(temporal, this, call, shared, doubtsOfCalls);
    for (RunOrder.Call member : activity.members()) {
      temporal.called(id(), member);
      if (shared.isEmpty() || CallSharing.isCancelledWith(member)) {
        database.put(cancellations, member.id(), activity::cancel);
      }
    }
    activity.schedule();
  }

  private void append(Entry entry) {
    Invariant.ENDS_OR_ASKS.require(
        history.size() < MOST_AT_ONCE
            || history.get(history.size() - MOST_AT_ONCE).at.isBefore(entry.at),
        "a run is caught in a loop",
        id());
    history.add(entry);
    database.onLoss(() -> {
      history.removeLast();
      cached = Optional.empty();
    });
  }

  void afterTask() {
    if (!isOpen()) {
      return;
    }
    if (interpreter().resting() && !interpreter().busy()) {
      open.set(false);
      Carried carried =
          Carried.of(
              interpreter().memory(),
              Lineages.forNext(interpreter().lineage(), ids),
              new TreeMap<>());
      temporal
          .succeed(
              this,
              input
                  .goingOn(Json.read(Json.write(carried), Carried.class))
                  .with(descent().map(it -> it.forNext(ids.first()))),
              Optional.empty(),
              state().doubts.copy())
          .begin();
    } else {
      temporal.shown(new Engine.Questions(reference, interpreter().openItems()));
    }
  }

  private void obey(RunOrder order) {
    switch (order) {
      case RunOrder.Call call -> call(call);
      case RunOrder.StartTimer timer -> startTimer(timer.id(), timer.duration());
      case RunOrder.CancelTimer timer -> cancel(timer.id());
      case RunOrder.CancelCall call -> cancel(call.id());
      case RunOrder.StartChild child -> {
        database.put(
            cancellations,
            child.id(),
            () ->
                database.soon(() ->
                    temporal.update(child.start().workflowId(), new Event.CancelledByParent())));
        Lineage lineage =
            Lineages.forChild(interpreter().lineage(), reference, ids.current(), child.await());
        database.soon(() -> temporal.startChild(this, child, lineage));
      }
      case RunOrder.LeaveChild child ->
          temporal.signal(
              child.workflowId(), new Event.LeaveRequested(RunOperations.PARENT_ABORTED));
      case RunOrder.SwitchChild child ->
          temporal.signal(child.workflowId(), new Event.Switched(child.order()));
      case RunOrder.TellAlertOver child ->
          temporal.signal(child.workflowId(), new Event.AlertResolved(child.at()));
      case RunOrder.ReleaseLock lock -> temporal.requestLock(lock.requestOf(reference));
      case RunOrder.Finish finish -> {
        open.set(false);
        temporal.ended(this, RunOutcome.of(finish(interpreter(), finish)));
      }
    }
  }

  private RunOrder.Finish finish(Interpreter run, RunOrder.Finish finish) {
    if (run.hasForgotten(scene.worker.journal)) {
      return run.warnOfForgottenChanges();
    }
    return scene.failover.last().filter(run::mayHaveChangedBefore).isPresent()
        ? run.warnOfFailover()
        : finish;
  }

  private void cancel(String id) {
    Optional.ofNullable(cancellations.get(id)).ifPresent(Runnable::run);
  }

  private void startTimer(String id, Duration time) {
    Database.Cell<Boolean> cancelled = database.cell(false);
    database.put(cancellations, id, () -> cancelled.set(true));
    temporal.mayInterrupt(
        id(),
        id() + " " + id.substring(0, id.lastIndexOf(':')) + " timer",
        id.contains(":settle:") ? 0.15 : 0.02);
    database.after(
        time.plus(SimulatedClock.LATENCY),
        () -> {
          if (!cancelled.get()) {
            if (id.matches(".*wait\\d+:[^/]*")) {
              temporal.advanced = scene.now();
            }
            take(new Event.TimerFired(id));
          }
        });
  }

  /** Temporal cancels the children that it waits for. */
  void terminate() {
    open.set(false);
    interpreter()
        .memory()
        .pending
        .byId()
        .forEach((id, it) -> {
          if (it.purpose() == Purpose.CHILD) {
            database.soon(() -> temporal.cancel(it.subject()));
          }
        });
  }

  boolean wasTerminated() {
    return !isOpen() && interpreter().memory().outcome().isEmpty();
  }

  boolean wasCancelled() {
    return history.stream()
        .anyMatch(entry -> entry.event.orElse(null) instanceof Event.CancelledOutside);
  }

  /** Temporal suggests that the run continue as new. */
  boolean rest() {
    if (interpreter().awaitsChildren()) {
      return false;
    }
    interpreter().rest();
    append(new Entry(scene.now(), Optional.empty(), List.of()));
    afterTask();
    return true;
  }

  /**
   * Replaces this execution by one without its last events, as {@code temporal workflow reset}
   * does: it goes back to a point without a pending child, and applies later signals again.
   */
  void reset(int events) {
    open.set(false);
    SimulatedExecution next = temporal.succeed(this, input, Optional.of(ids.original()), inherited);
    next.history.addAll(history.subList(0, Math.max(0, history.size() - events)));
    while (next.interpreter().awaitsChildren()) {
      next.history.removeLast();
      next.cached = Optional.empty();
    }
    history.stream()
        .skip(next.history.size())
        .flatMap(entry -> entry.event.stream())
        .filter(it ->
            it instanceof Event.LockTold
                || it instanceof Event.Switched
                || it instanceof Event.SwitchLifted
                || it instanceof Event.CancelledByParent
                || it instanceof Event.LeaveRequested)
        .forEach(signal -> temporal.signal(id(), signal));
    next.resume();
  }

  private void resume() {
    if (history.isEmpty()) {
      begin();
      return;
    }
    Set<String> pending = interpreter().memory().pending.byId().keySet();
    for (Entry entry : List.copyOf(history)) {
      for (RunOrder order : entry.orders) {
        if (order instanceof RunOrder.StartTimer timer && pending.contains(timer.id())) {
          Duration left = Duration.between(scene.now(), entry.at.plus(timer.duration()));
          startTimer(timer.id(), Comparators.max(left, Duration.ZERO));
        } else if (order instanceof RunOrder.Call call && pending.contains(call.id())) {
          queue(call);
        } else if (order instanceof RunOrder.CancelCall call) {
          database.soon(() -> cancel(call.id()));
        }
      }
    }
    obeyAll();
    afterTask();
  }
}
