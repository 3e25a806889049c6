package dev.tasuki.workflows.run;

import dev.tasuki.protocol.activity.SharedAnswer;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.TimerOptions;
import io.temporal.workflow.Workflow;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** What a run has under way in Temporal: starts it, cancels it, and reports its end as an event. */
final class CallsAndTimers {

  private final SortedMap<String, CancellationScope> scopes = new TreeMap<>();
  private final WorkflowTaskBudget portions = new WorkflowTaskBudget();
  private final EarlyAnswers early = new EarlyAnswers();
  private final Consumer<Event> inbox;
  private final BiConsumer<RunOrder.Call, CallFailure> failures;
  private boolean answeredEarly;

  /**
   * Nothing is under way yet.
   *
   * @param failures hears of a failed activity before the inbox does
   */
  CallsAndTimers(Consumer<Event> inbox, BiConsumer<RunOrder.Call, CallFailure> failures) {
    this.inbox = inbox;
    this.failures = failures;
  }

  void call(RunOrder.Call call) {
    Optional<Event> known = early.take(call, task());
    if (known.isPresent()) {
      inbox.accept(known.get());
      answeredEarly = true;
      return;
    }
    Object input = EarlyAnswers.input(call);
    send(
        call.id(),
        () ->
            ActivityPolicies.stub(call)
                .executeAsync(call.activity(), call.kind().answer(), input)
                .handle((answer, failure) -> {
                  scopes.remove(call.id());
                  inbox.accept(failure == null ? answered(call, answer) : failed(call, failure));
                  return true;
                }));
  }

  /**
   * Sends the calls in one activity.
   *
   * @param again takes what is left to send, once the activity has ended
   */
  void call(CallSharing.Shared shared, Consumer<CallSharing.Outcome> again) {
    portions.send(Math.ceilDiv(shared.members().size(), CallSharing.CALLS_OF_ONE_WEIGHT));
    CancellationScope scope =
        Workflow.newDetachedCancellationScope(() ->
            ActivityPolicies.stub(shared.call())
                .executeAsync(shared.call().activity(), SharedAnswer.class, shared.call().input())
                .handle((answer, failure) -> {
                  CallSharing.Outcome outcome =
                      failure == null
                          ? CallSharing.answered(shared, answer)
                          : CallSharing.failed(shared, Failures.of(failure));
                  ended(shared, outcome.events());
                  again.accept(outcome);
                  return true;
                }));
    shared.members().stream()
        .filter(CallSharing::isCancelledWith)
        .forEach(it -> scopes.put(it.id(), scope));
    scope.run();
  }

  private void ended(CallSharing.Shared shared, List<Event> events) {
    for (RunOrder.Call member : shared.members()) {
      scopes.remove(member.id());
      for (Event event : events) {
        if (event instanceof Event.Failed(String id, CallFailure failure)
            && id.equals(member.id())) {
          failures.accept(member, failure);
        }
      }
    }
    events.forEach(inbox);
  }

  /** Whether a call was answered without an activity since this was asked last. */
  boolean answeredEarly() {
    boolean answered = answeredEarly;
    answeredEarly = false;
    return answered;
  }

  private Event answered(RunOrder.Call call, Object answer) {
    early.keep(call, answer, task());
    return new Event.Answered(call.id(), answer);
  }

  private Event failed(RunOrder.Call call, RuntimeException thrown) {
    CallFailure failure = Failures.of(thrown);
    failures.accept(call, failure);
    return new Event.Failed(call.id(), failure);
  }

  void start(RunOrder.StartTimer timer) {
    TimerOptions options = TimerOptions.newBuilder().setSummary(timer.summary()).build();
    begin(
        timer.id(),
        () ->
            Workflow.newTimer(timer.duration(), options)
                .handle((_, failure) -> {
                  scopes.remove(timer.id());
                  if (failure == null) {
                    inbox.accept(new Event.TimerFired(timer.id()));
                  }
                  return true;
                }));
  }

  /** Starts an activity or a child; may wait for the next workflow task. */
  void send(String id, Runnable what) {
    portions.send(1);
    begin(id, what);
  }

  private void begin(String id, Runnable what) {
    CancellationScope scope = Workflow.newDetachedCancellationScope(what);
    scopes.put(id, scope);
    scope.run();
  }

  void cancel(String id) {
    CancellationScope scope = scopes.get(id);
    if (scope != null) {
      scope.cancel();
    }
  }

  private static long task() {
    return Workflow.getInfo().getHistoryLength();
  }
}
