package dev.tasuki.workflows.run;

import static dev.tasuki.workflows.handler.InWorkflow.now;
import static dev.tasuki.workflows.handler.InWorkflow.refusal;
import static dev.tasuki.workflows.handler.InWorkflow.tell;

import dev.tasuki.protocol.activity.Descent;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.handler.InWorkflow;
import dev.tasuki.workflows.handler.OutsideCancellations;
import dev.tasuki.workflows.interpreter.Interpreter;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.views.RunExcerpt;
import dev.tasuki.workflows.lock.LockWorkflow;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import dev.tasuki.workflows.run.memo.TimedMemo;
import dev.tasuki.workflows.run.memo.WaitingMemo;
import io.temporal.common.converter.EncodedValues;
import io.temporal.failure.ApplicationFailure;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkflowImplementationOptions;
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.DynamicWorkflow;
import io.temporal.workflow.SignalExternalWorkflowException;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.unsafe.WorkflowUnsafe;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Every run: the workflow type is the runbook's id. A shell only; what happens next is decided by
 * the {@link Interpreter}.
 */
public final class RunbookWorkflow implements DynamicWorkflow {

  private final Deque<Event> inbox = new ArrayDeque<>();
  private final Deque<RunOrder> orders = new ArrayDeque<>();
  private final CallsAndTimers calls = new CallsAndTimers(inbox::add, this::failed);
  private final ChildStops stops = new ChildStops(calls);
  private final CallSharing sharing = new CallSharing();

  /** The ids of calls that have failed in a shared activity, and are sent again alone. */
  private final SortedSet<String> alone = new TreeSet<>();

  private final LiveLines lines = new LiveLines();
  private final WaitingMemo waiting = new WaitingMemo();
  private final TimedMemo timed = new TimedMemo();
  private final Continuations succession;
  private final Signatures signatures;
  private final RunWatcher watcher;
  private final CurrentDetails details;
  private final Started started;
  private final RunJournal journal;
  private Optional<RunOutcome> outcome = Optional.empty();
  private Optional<RunExcerpt> shown = Optional.empty();
  private boolean announce;

  /** A person has said something since the run was shown last. */
  private boolean heard;

  /** Handlers are registered here, so that an update sent with the start finds them. */
  private RunbookWorkflow(
      EncodedValues arguments,
      Signatures signatures,
      RunWatcher watcher,
      Function<Started, RunJournal> journalOf,
      boolean hasPayloadStore,
      CurrentDetails details) {
    this.succession = new Continuations(hasPayloadStore);
    this.details = details;
    this.signatures = signatures;
    this.watcher = watcher;
    started = Started.read(arguments, lines, waiting);
    journal = journalOf.apply(started);
    Workflow.registerListener(
        new RunHandlers(
            this::interpreter,
            InWorkflow::now,
            signatures,
            journal,
            lines,
            view -> started.warned(started.noted(view)),
            inbox::add,
            this::heard));
  }

  /**
   * Makes a worker run every runbook.
   *
   * @param verifier of what starters sign; keys may be exchanged under open runs, since nothing
   *     that a replay repeats asks it
   */
  public static void register(Worker worker, Verifier verifier) {
    register(worker, verifier, RunWatcher.NOBODY, Journal.NONE, false, CurrentDetails.PLAIN);
  }

  /**
   * The same, and the watcher hears of every run.
   *
   * @param details writes a run's page in the Temporal Web UI
   */
  public static void register(
      Worker worker,
      Verifier verifier,
      RunWatcher watcher,
      Journal journal,
      boolean hasPayloadStore,
      CurrentDetails details) {
    register(worker, verifier, watcher, journal, Optional::empty, hasPayloadStore, details);
  }

  /** The same. {@code failover} gives the last one that has left entries out of this journal. */
  public static void register(
      Worker worker,
      Verifier verifier,
      RunWatcher watcher,
      Journal journal,
      Supplier<Optional<Instant>> failover,
      boolean hasPayloadStore,
      CurrentDetails details) {
    Signatures signatures = new Signatures(verifier, journal);
    worker.registerWorkflowImplementationFactory(
        RunbookWorkflow.class,
        arguments ->
            new RunbookWorkflow(
                arguments,
                signatures,
                watcher,
                run -> new RunJournal(journal, verifier, run, failover),
                hasPayloadStore,
                details),
        WorkflowImplementationOptions.getDefaultInstance());
  }

  /**
   * Makes a worker replay runs, without keys and without a journal.
   *
   * @param views is given, for each run, how to look at it once the replay is over
   */
  public static void registerForReplay(
      Worker worker, Consumer<Function<ItemSelection, RunView>> views) {
    Verifier none = new Verifier(new TreeMap<>());
    worker.registerWorkflowImplementationFactory(
        RunbookWorkflow.class,
        arguments -> {
          RunbookWorkflow run =
              new RunbookWorkflow(
                  arguments,
                  new Signatures(none, Journal.NONE),
                  RunWatcher.NOBODY,
                  _ -> RunJournal.none(),
                  false,
                  CurrentDetails.PLAIN);
          views.accept(items -> run.started.noted(run.interpreter().viewWhenStopped(items)));
          return run;
        },
        WorkflowImplementationOptions.getDefaultInstance());
  }

  /** What a worker does once before it polls: the first expression costs too long for a task. */
  public static void warmUp() {
    var _ = Text.of("undo.none-because", Text.ofContract("Denied.")).in(Locale.JAPANESE);
    Expressions.test(
        new Expression("[1, 2].all(n, n < 3) && \"a\".matches(\"[a-z]\")"),
        new Bindings(new TreeMap<>()));
  }

  /**
   * Runs to the end. Only a refused start and the outcome {@code failed} fail the workflow; a
   * mistake of the interpreter itself fails the task, so that a fixed worker goes on.
   */
  @Override
  public Object execute(EncodedValues arguments) {
    switch (started) {
      case Started.Refused refused -> throw refusal(refused.code(), refused.why());
      case Started.Fine fine -> {
        signatures.requireStart(fine.input().start());
        journal.began(fine.input());
        CancellationScope.current()
            .getCancellationRequest()
            .thenApply(
                reason -> inbox.add(new Event.CancelRequested(reason == null ? "" : reason)));
        Workflow.newDetachedCancellationScope(() -> run(fine)).run();
      }
    }
    RunOutcome end = WorkflowUnsafe.deadlockDetectorOff(this::ended);
    if (end.outcome() == RunState.FAILED) {
      throw ApplicationFailure.newNonRetryableFailure(
          end.messageText().english(), end.outcome().word(), end);
    }
    return end;
  }

  private RunOutcome ended() {
    // Also in a replay, which would otherwise store a large result a second time.
    RunOutcome end = outcome.orElseThrow().withObjects(interpreter().objects());
    if (WorkflowUnsafe.isReplaying()) {
      return end;
    }
    watcher.ended(end.outcome(), interpreter()::view);
    return interpreter().memory().isCarriedPacked()
        ? end.withLastView(started.noted(interpreter().announced()))
        : end;
  }

  private void run(Started.Fine fine) {
    Interpreter interpreter = fine.interpreter();
    inbox.addFirst(beginning(fine));
    announce = fine.announcements().wanted();

    fine.announcements().begin();
    ShownState state = new ShownState(fine.input());
    while (outcome.isEmpty()) {
      Workflow.await(() -> heard || !inbox.isEmpty() || !orders.isEmpty() || lines.news());
      heard = false;
      do {
        while (!inbox.isEmpty()) {
          take(interpreter, withdrawn(inbox.removeFirst()));
        }
        while (!orders.isEmpty()) {
          obey(nextOrder());
        }
      } while (calls.answeredEarly());
      show(fine, state);
      goOnAsNew(fine);
    }
    fine.announcements().end();
    show(fine, state);
    Workflow.await(Workflow::isEveryHandlerFinished);
    // A cancellation that comes this late must not take the result away.
    List.copyOf(inbox).forEach(RunbookWorkflow::withdrawn);
  }

  private static Event withdrawn(Event event) {
    return event instanceof Event.CancelRequested(String reason) && OutsideCancellations.withdraw()
        ? new Event.CancelledOutside(reason)
        : event;
  }

  /**
   * The end may add a warning, so it goes before the release of a lock. That takes another workflow
   * task, and queries already show the run as ended meanwhile.
   */
  private RunOrder nextOrder() {
    RunOrder next = orders.getFirst();
    if (next instanceof RunOrder.ReleaseLock) {
      next = orders.stream().filter(RunOrder.Finish.class::isInstance).findFirst().orElse(next);
    }
    orders.remove(next);
    return next;
  }

  private static Event beginning(Started.Fine fine) {
    return fine.input().carried().isPresent()
        ? new Event.Continued()
        : new Event.Started(RunRules.recorded());
  }

  private void take(Interpreter interpreter, Event event) {
    succession.hear(event);
    Instant now = now();
    // Thousands of steps, or megabytes of results, take longer than the deadlock detector allows.
    orders.addAll(WorkflowUnsafe.deadlockDetectorOff(() -> interpreter.handle(event, now)));
  }

  /** Once the history is long and nothing is under way, the run goes on in a new execution. */
  private void goOnAsNew(Started.Fine fine) {
    Interpreter interpreter = fine.interpreter();
    if (outcome.isPresent() || !succession.due(interpreter)) {
      return;
    }
    interpreter.rest();
    if (interpreter.busy()) {
      return;
    }
    SortedMap<String, String> messages = fine.announcements().handOver();
    Workflow.await(Workflow::isEveryHandlerFinished);
    if (interpreter.busy()
        || !orders.isEmpty()
        || inbox.stream().anyMatch(RunbookWorkflow::counts)) {
      // Somebody said something meanwhile.
      fine.announcements().begin();
      return;
    }
    Continuations.goOn(fine.input(), interpreter, messages);
  }

  private static boolean counts(Event event) {
    return !(event instanceof Event.TimerFired);
  }

  private void show(Started.Fine fine, ShownState state) {
    lines.keep(fine.interpreter());
    RunExcerpt excerpt = WorkflowUnsafe.deadlockDetectorOff(fine.interpreter()::excerpt);
    journal.shown(excerpt.view());
    state.show(excerpt.view(), fine.interpreter().memory());
    // A run that has continued as new may have inherited a line, which it has to keep true.
    boolean listed =
        fine.input().runbook().definition().temporary().isPresent()
            || fine.interpreter().memory().timed().isPresent()
            || fine.input().carried().isPresent();
    timed.changed(excerpt.view(), fine.input().runbook().definition().owner());
    waiting.changed(excerpt.view(), fine.interpreter().memory(), listed);
    RunExcerpt page = excerpt.of(lines.over(excerpt.view()));
    if (!shown.equals(Optional.of(page))) {
      shown = Optional.of(page);
      Workflow.setCurrentDetails(details.of(Workflow.getInfo().getWorkflowType(), page));
    }
    fine.announcements().changed(excerpt.view());
    state.tellIncident(excerpt.view(), fine.interpreter()::view);
  }

  private void obey(RunOrder order) {
    switch (order) {
      case RunOrder.Call call -> call(call);
      case RunOrder.StartTimer timer -> calls.start(timer);
      case RunOrder.CancelTimer timer -> calls.cancel(timer.id());
      case RunOrder.CancelCall call -> stops.cancel(call);
      case RunOrder.StartChild child -> {
        stops.ordered(child);
        calls.send(
            child.id(),
            () ->
                ChildRuns.begin(
                    child,
                    announce,
                    forChild(child.await()),
                    descentOfChild(),
                    tags(),
                    () -> begun(child),
                    inbox::add));
      }
      case RunOrder.LeaveChild child -> stops.leave(child);
      case RunOrder.SwitchChild child ->
          tell(child.workflowId(), SwitchesWorkflow.SWITCHED, child.order());
      case RunOrder.TellAlertOver child ->
          tell(child.workflowId(), RunOperations.ALERT_RESOLVED, child.at());
      case RunOrder.ReleaseLock lock -> release(lock);
      case RunOrder.Finish finish ->
          outcome = Optional.of(RunOutcome.of(journal.completed(interpreter(), finish)));
    }
  }

  private void call(RunOrder.Call call) {
    boolean shares =
        !alone.remove(call.id()) && interpreter().memory().follows(RuleChange.ITEMS_SHARE_CALLS);
    Optional<CallSharing.Shared> shared = shares ? sharing.take(call, orders) : Optional.empty();
    shared.ifPresentOrElse(it -> calls.call(it, this::sendAgain), () -> calls.call(call));
  }

  private void sendAgain(CallSharing.Outcome outcome) {
    outcome.alone().forEach(it -> alone.add(it.id()));
    Stream.concat(outcome.alone().stream(), outcome.putOff().stream())
        .filter(it -> interpreter().awaits(it.id()))
        .forEach(orders::add);
  }

  /** Tells a new child run if it was stopped, or the alert was resolved, before it started. */
  private void begun(RunOrder.StartChild child) {
    orders.addAll(stops.begun(child));
    interpreter()
        .alertResolved()
        .ifPresent(at -> orders.add(new RunOrder.TellAlertOver(child.start().workflowId(), at)));
  }

  private Optional<Lineage> forChild(boolean awaited) {
    return switch (started) {
      case Started.Fine fine ->
          Optional.of(
              Lineages.forChild(
                  fine.interpreter().lineage(),
                  fine.reference(),
                  Workflow.getInfo().getRunId(),
                  awaited));
      case Started.Refused _ -> Optional.empty();
    };
  }

  private Optional<Descent> descentOfChild() {
    return started instanceof Started.Fine fine
        ? Lineages.descent(fine.input())
            .map(it -> it.forChild(fine.reference(), Workflow.getInfo().getRunId()))
        : Optional.empty();
  }

  private Optional<RunTags> tags() {
    return switch (started) {
      case Started.Fine fine -> fine.input().tags();
      case Started.Refused _ -> Optional.empty();
    };
  }

  /** A lock that has ended has nothing to be given back. */
  private void release(RunOrder.ReleaseLock lock) {
    String key = lock.key();
    switch (started) {
      case Started.Fine fine -> {
        try {
          Workflow.newUntypedExternalWorkflowStub(LockWorkflow.idOf(key))
              .signal(LockWorkflow.REQUEST, lock.requestOf(fine.reference()));
        } catch (SignalExternalWorkflowException | ApplicationFailure e) {
          fine.interpreter().note(Text.of("lock.gone-at-release", RunLock.shown(key)));
        }
      }
      case Started.Refused _ -> {}
    }
  }

  private void failed(RunOrder.Call call, CallFailure failure) {
    if (call.kind() == CallKind.CHANGE && failure.unknown() && !WorkflowUnsafe.isReplaying()) {
      watcher.outcomeUnknown(call.activity());
    }
    journal.failed(call, failure);
  }

  /** Queues the orders from a user's input. The view is refreshed even if there are none. */
  private void heard(List<RunOrder> what) {
    orders.addAll(what);
    heard = true;
  }

  private Interpreter interpreter() {
    return switch (started) {
      case Started.Fine fine -> fine.interpreter();
      case Started.Refused refused -> throw refusal(refused.code(), refused.why());
    };
  }
}
