package dev.tasuki.testrunner.simulation;

import com.google.common.collect.Comparators;
import dev.tasuki.protocol.lock.LockAnswer;
import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.run.ActivityPolicies;
import dev.tasuki.workflows.run.Failures;
import io.temporal.activity.ActivityCancellationType;
import io.temporal.activity.ActivityOptions;
import io.temporal.api.enums.v1.RetryState;
import io.temporal.common.RetryOptions;
import io.temporal.common.converter.Values;
import io.temporal.failure.ActivityFailure;
import io.temporal.failure.ApplicationFailure;
import io.temporal.failure.CanceledFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * One activity, which is retried and cancelled as its {@link ActivityPolicies} tell Temporal to.
 */
final class SimulatedCall implements Operation {
  private final Simulation simulation;
  private final SimulatedClock clock;
  private final RunOrder.Call call;
  private final ActivityOptions options;
  private final Values arguments;
  private final Instant scheduled;
  private final Consumer<Event> report;
  private int attempts;
  private boolean over;

  SimulatedCall(Simulation simulation, RunOrder.Call call, Consumer<Event> report) {
    this.simulation = simulation;
    this.clock = simulation.clock;
    this.call = call;
    this.options = ActivityPolicies.of(call);
    this.arguments = simulation.wire.encode(call.input());
    this.scheduled = clock.instant();
    this.report = report;
  }

  @Override
  public void begin() {
    if (over) {
      return;
    }
    attempts++;
    Duration takes = ActivityPolicies.isLocal(call) ? Duration.ZERO : SimulatedClock.LATENCY;
    try {
      Object answer = simulation.wire.carry(execute(), call.kind().answer());
      clock.after(takes, () -> end(new Event.Answered(call.id(), answer)));
    } catch (RuntimeException e) {
      clock.after(takes, () -> retryOrFail(simulation.wire.carryFailure(e)));
    }
  }

  private Object execute() {
    if (call.input() instanceof LockRequest request) {
      simulation.locks.request(request);
      return new LockAnswer(request.key());
    }
    return simulation.surroundings.execute(call.activity(), arguments, clock.instant());
  }

  private void retryOrFail(RuntimeException failure) {
    boolean isFinal =
        attempts == options.getRetryOptions().getMaximumAttempts()
            || (failure instanceof ApplicationFailure reported && reported.isNonRetryable());
    if (isFinal || clock.instant().plus(backoff()).isAfter(scheduled.plus(call.total()))) {
      fail(failure);
    } else {
      clock.after(backoff(), this::begin);
    }
  }

  private Duration backoff() {
    RetryOptions retry = options.getRetryOptions();
    double millis =
        (double) retry.getInitialInterval().toMillis()
            * Math.pow(retry.getBackoffCoefficient(), attempts - 1);
    return Comparators.min(Duration.ofMillis((long) millis), retry.getMaximumInterval());
  }

  @Override
  public void cancel() {
    if (attempts == 0
        || options.getCancellationType() != ActivityCancellationType.WAIT_CANCELLATION_COMPLETED) {
      fail(new CanceledFailure(call.id()));
    }
  }

  private void fail(RuntimeException cause) {
    // Of the history's event ids, the workflow reads only whether the activity has started.
    long startedEventId = attempts;
    ActivityFailure failure =
        new ActivityFailure(
            call.summary(),
            0,
            startedEventId,
            call.activity(),
            call.id(),
            RetryState.RETRY_STATE_UNSPECIFIED,
            "",
            cause);
    end(new Event.Failed(call.id(), Failures.of(failure)));
  }

  private void end(Event event) {
    if (!over) {
      over = true;
      report.accept(event);
    }
  }
}
