package dev.tasuki.testrunner.simulation;

import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.workflows.interpreter.Interpreter;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.run.Lineages;
import dev.tasuki.workflows.run.RunHandlers;
import dev.tasuki.workflows.run.RunInput;
import dev.tasuki.workflows.run.RunOperations;
import dev.tasuki.workflows.run.RunOutcome;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Carries out the orders of one interpreter, as {@code RunbookWorkflow} does on Temporal. An update
 * that the run refuses throws the validator's {@code ApplicationFailure}.
 */
public final class SimulatedRun {
  private final Simulation simulation;
  private final SimulatedClock clock;
  private final RunReference reference;
  private final Interpreter interpreter;
  private final RunOperations handlers;
  private final Consumer<RunOutcome> ended;
  private final Deque<Event> inbox = new ArrayDeque<>();
  private final Deque<RunOrder> orders = new ArrayDeque<>();
  private final Map<String, Operation> operations = new HashMap<>();
  private final Set<String> timers = new HashSet<>();
  private boolean working;

  private boolean over;

  SimulatedRun(
      Simulation simulation, RunInput input, RunReference reference, Consumer<RunOutcome> ended) {
    this.simulation = simulation;
    this.clock = simulation.clock;
    this.reference = reference;
    this.ended = ended;
    this.interpreter =
        new Interpreter(
            input.runbook(),
            input.start(),
            reference,
            Lineages.ofNewRun(input, Optional.empty()),
            input.memory(),
            clock.instant());
    this.handlers =
        new RunHandlers(interpreter, clock, simulation.signatures, inbox::add, orders::addAll);
  }

  public RunView view() {
    return handlers.view();
  }

  public void decide(Signed<DecisionRecord> decision) {
    update(decision, DecisionRecord.class, handlers::checkDecision, handlers::decide);
  }

  public void command(Signed<CommandRecord> command) {
    update(command, CommandRecord.class, handlers::checkCommand, handlers::command);
  }

  public void answer(Signed<AnswerRecord> answer) {
    update(answer, AnswerRecord.class, handlers::checkAnswer, handlers::answer);
  }

  private <T extends Record> void update(
      Signed<T> sent, Class<T> type, Consumer<Signed<T>> validator, Consumer<Signed<T>> handler) {
    Signed<T> received = simulation.wire.carrySigned(sent, type);
    validator.accept(received);
    handler.accept(received);
    work();
  }

  /** Sends a signal, which is lost if the run ends before it arrives. */
  public void signal(Consumer<RunOperations> signal) {
    clock.soon(() -> {
      if (!over) {
        signal.accept(handlers);
        work();
      }
    });
  }

  void take(Event event) {
    inbox.add(event);
    work();
  }

  /** Does what one workflow task does. */
  private void work() {
    if (working || over) {
      return;
    }
    working = true;
    do {
      while (!inbox.isEmpty()) {
        orders.addAll(interpreter.handle(inbox.removeFirst(), clock.instant()));
      }
      while (!orders.isEmpty()) {
        obey(orders.removeFirst());
      }
    } while (!inbox.isEmpty());
    working = false;
    simulation.surroundings.idle(reference, interpreter.openItems());
  }

  private void obey(RunOrder order) {
    switch (order) {
      case RunOrder.Call call ->
          begin(call.id(), new SimulatedCall(simulation, call, reportOf(call.id())));
      case RunOrder.StartTimer timer -> startTimer(timer);
      case RunOrder.CancelTimer timer -> timers.remove(timer.id());
      case RunOrder.CancelCall call -> cancelOperation(call.id());
      case RunOrder.StartChild child -> {
        Lineage lineage =
            Lineages.forChild(
                interpreter.lineage(), reference, reference.firstRunId(), child.await());
        begin(child.id(), new SimulatedChild(simulation, child, lineage, reportOf(child.id())));
      }
      case RunOrder.LeaveChild child ->
          simulation
              .findOpen(child.workflowId())
              .ifPresentOrElse(
                  run -> run.signal(it -> it.leave(RunOperations.PARENT_ABORTED)),
                  () -> cancelOperation(child.id()));
      case RunOrder.SwitchChild child -> tell(child.workflowId(), it -> it.switched(child.order()));
      case RunOrder.TellAlertOver child ->
          tell(child.workflowId(), it -> it.alertResolved(child.at()));
      case RunOrder.ReleaseLock lock -> simulation.locks.request(lock.requestOf(reference));
      case RunOrder.Finish finish -> {
        over = true;
        ended.accept(RunOutcome.of(finish));
      }
    }
  }

  private void startTimer(RunOrder.StartTimer timer) {
    timers.add(timer.id());
    // Temporal starts a timer when it has received the result of the workflow task.
    clock.after(
        timer.duration().plus(SimulatedClock.LATENCY),
        () -> {
          if (timers.remove(timer.id())) {
            take(new Event.TimerFired(timer.id()));
          }
        });
  }

  private void begin(String id, Operation operation) {
    operations.put(id, operation);
    clock.after(
        Duration.ZERO,
        () -> {
          if (!over && operations.containsKey(id)) {
            operation.begin();
          }
        });
  }

  private Consumer<Event> reportOf(String id) {
    return event -> {
      operations.remove(id);
      take(event);
    };
  }

  private void cancelOperation(String id) {
    Optional.ofNullable(operations.get(id)).ifPresent(Operation::cancel);
  }

  private void tell(String workflowId, Consumer<RunOperations> signal) {
    simulation.findOpen(workflowId).ifPresent(run -> run.signal(signal));
  }
}
