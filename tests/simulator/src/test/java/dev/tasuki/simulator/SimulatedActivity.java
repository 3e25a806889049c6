package dev.tasuki.simulator;

import com.google.common.collect.Comparators;
import dev.tasuki.activities.dispatch.ActivityTask;
import dev.tasuki.activities.dispatch.Heartbeats;
import dev.tasuki.activities.trust.Caller;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.protocol.activity.SharedAnswer;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.payload.TasukiData;
import dev.tasuki.workflows.run.ActivityPolicies;
import dev.tasuki.workflows.run.CallSharing;
import dev.tasuki.workflows.run.Failures;
import io.temporal.activity.ActivityCancellationType;
import io.temporal.activity.ActivityOptions;
import io.temporal.api.enums.v1.RetryState;
import io.temporal.api.enums.v1.TimeoutType;
import io.temporal.api.failure.v1.Failure;
import io.temporal.common.RetryOptions;
import io.temporal.common.converter.DataConverter;
import io.temporal.failure.ActivityFailure;
import io.temporal.failure.ApplicationFailure;
import io.temporal.failure.CanceledFailure;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * One activity, with the timeouts, retries and cancellation that its real options ask Temporal for.
 */
final class SimulatedActivity {
  private static final DataConverter DATA = TasukiData.json();
  private static final Duration WORK = Duration.ofMillis(2);

  private final SimulatedExecution run;
  private final SimulatedTemporal temporal;
  private final Scene scene;
  private final Database database;
  private final RunOrder.Call call;
  private final ActivityOptions options;
  private final Optional<CallSharing.Shared> shared;
  private final Map<String, Set<String>> doubts;
  private final Database.Cell<Optional<Delivery>> current;
  private final Database.Cell<Integer> attempts;
  private final Database.Cell<Boolean> cancelled;
  private final Database.Cell<Boolean> over;
  private final Database.Cell<Map<String, Object>> heartbeat;
  private final Database.Cell<Optional<RuntimeException>> lastFailure;

  SimulatedActivity(
      SimulatedTemporal temporal,
      SimulatedExecution run,
      RunOrder.Call first,
      Optional<CallSharing.Shared> shared,
      Map<String, Set<String>> doubts) {
    this.temporal = temporal;
    this.scene = temporal.scene;
    this.database = temporal.database;
    this.run = run;
    this.call = shared.map(CallSharing.Shared::call).orElse(first);
    this.shared = shared;
    this.doubts = doubts;
    options = ActivityPolicies.of(call);
    current = database.cell(Optional.empty());
    attempts = database.cell(0);
    cancelled = database.cell(false);
    over = database.cell(false);
    heartbeat = database.cell(Map.of());
    lastFailure = database.cell(Optional.empty());
  }

  List<RunOrder.Call> members() {
    return shared.map(CallSharing.Shared::members).orElse(List.of(call));
  }

  private String point() {
    return Delivery.point(run.id(), members().getFirst().activity(), members().getFirst().input());
  }

  void schedule() {
    interruptAs("is scheduled");
    database.after(WORK, this::dispatch);
    if (options.getScheduleToStartTimeout() != null) {
      database.after(
          options.getScheduleToStartTimeout(),
          () -> {
            if (attempts.get() == 0) {
              timeOut(TimeoutType.TIMEOUT_TYPE_SCHEDULE_TO_START);
            }
          });
    }
    if (options.getScheduleToCloseTimeout() != null) {
      database.after(
          options.getScheduleToCloseTimeout(),
          () -> timeOut(TimeoutType.TIMEOUT_TYPE_SCHEDULE_TO_CLOSE));
    }
  }

  private void interruptAs(String moment) {
    double chance =
        switch (call.kind()) {
          case SWITCHES -> 0.15;
          case CHANGE -> current.get().filter(Delivery::isFaulty).isPresent() ? 0.2 : 0.04;
          default -> 0.008;
        };
    temporal.mayInterrupt(run.id(), point() + " " + moment, chance);
  }

  private boolean isOpen() {
    return !over.get() && run.isOpen();
  }

  private boolean isCurrent(Delivery delivery) {
    return isOpen() && current.get().equals(Optional.of(delivery));
  }

  private void dispatch() {
    if (!isOpen()) {
      return;
    }
    if (scene.now().isBefore(temporal.noWorkerUntil)) {
      database.after(Duration.between(scene.now(), temporal.noWorkerUntil), this::dispatch);
      return;
    }
    List<Delivery> deliveries =
        members().stream()
            .map(it ->
                Delivery.of(
                    scene,
                    run.id(),
                    it.activity(),
                    it.input(),
                    doubts.getOrDefault(it.id(), Set.of())))
            .toList();
    Delivery delivery = deliveries.getFirst();
    current.set(Optional.of(delivery));
    attempts.set(attempts.get() + 1);
    Optional<Duration> silence =
        Optional.ofNullable(options.getHeartbeatTimeout())
            .filter(it -> it.isPositive() && it.compareTo(call.attempt()) < 0);
    Duration limit = silence.orElse(options.getStartToCloseTimeout());
    database.after(
        limit,
        () -> {
          if (isCurrent(delivery)) {
            retryOrFail(
                timeout(
                    silence.isPresent()
                        ? TimeoutType.TIMEOUT_TYPE_HEARTBEAT
                        : TimeoutType.TIMEOUT_TYPE_START_TO_CLOSE));
          }
        });
    interruptAs("has begun");
    scene.clock.after(
        deliveries.stream()
            .filter(Delivery::stalls)
            .findFirst()
            .map(it -> limit.plusSeconds(3L * it.degree()))
            .orElse(WORK),
        () -> execute(deliveries));
  }

  private void execute(List<Delivery> deliveries) {
    Delivery delivery = deliveries.getFirst();
    ActivityTask task =
        new ActivityTask(
            call.activity(),
            Optional.of(new Caller(run.id(), run.ids.current())),
            attempts.get(),
            call.attempt(),
            call.heartbeat(),
            details -> beat(delivery, details),
            _ -> {},
            _ -> {},
            scene::nanos);
    Optional<Object> result =
        shared.isPresent()
            ? scene.worker.execute(task, call.input(), deliveries)
            : scene.worker.execute(task, delivery);
    Duration delay = Collections.max(deliveries.stream().map(it -> it.delay).toList());
    interruptAs("has acted");
    Duration takes =
        delivery.has(Fault.ANSWER_LATE) ? Duration.ofMillis(900L * delivery.degree()) : WORK;
    result.ifPresent(it -> scene.clock.after(takes.plus(delay), () -> complete(delivery, it)));
  }

  private Heartbeats.Standing beat(Delivery delivery, SortedMap<String, Object> details) {
    if (!isCurrent(delivery)) {
      return Heartbeats.Standing.GONE;
    }
    heartbeat.set(details);
    return cancelled.get() ? Heartbeats.Standing.CANCELLED : Heartbeats.Standing.CURRENT;
  }

  private void complete(Delivery delivery, Object result) {
    if (!isCurrent(delivery)) {
      return;
    }
    if (result instanceof ApplicationFailure failure) {
      retryOrFail(failure);
    } else if (result instanceof SharedAnswer answer) {
      end(
          CallSharing.answered(
              shared.orElseThrow(), Json.read(Json.write(answer), SharedAnswer.class)));
    } else {
      if (result instanceof ProbeAnswer) {
        scene.say("%s: %s", point(), result.getClass().getSimpleName());
      }
      end(only(new Event.Answered(call.id(), result)));
    }
  }

  private void retryOrFail(RuntimeException failure) {
    RetryOptions retry = options.getRetryOptions();
    if (attempts.get() == retry.getMaximumAttempts()
        || (failure instanceof ApplicationFailure it && it.isNonRetryable())) {
      fail(failure);
      return;
    }
    current.set(Optional.empty());
    lastFailure.set(Optional.of(failure));
    Duration backoff = Duration.ofSeconds(1L << Math.min(attempts.get() - 1, 6));
    database.after(
        Comparators.min(backoff, Objects.requireNonNullElse(retry.getMaximumInterval(), backoff)),
        this::dispatch);
  }

  void cancel() {
    cancelled.set(true);
    if (isOpen()
        && (current.get().isEmpty()
            || options.getCancellationType()
                != ActivityCancellationType.WAIT_CANCELLATION_COMPLETED)) {
      fail(new CanceledFailure(call.id()));
    }
  }

  private void timeOut(TimeoutType type) {
    if (isOpen()) {
      fail(timeout(type));
    }
  }

  private RuntimeException timeout(TimeoutType type) {
    Object details = heartbeat.get().isEmpty() ? "" : heartbeat.get();
    Failure.Builder failure = Failure.newBuilder();
    failure
        .getTimeoutFailureInfoBuilder()
        .setTimeoutType(type)
        .setLastHeartbeatDetails(DATA.toPayloads(details).orElseThrow());
    lastFailure
        .get()
        .filter(ApplicationFailure.class::isInstance)
        .map(DATA::exceptionToFailure)
        .ifPresent(failure::setCause);
    return DATA.failureToException(failure.build());
  }

  private void fail(RuntimeException cause) {
    long startedEventId = current.get().isPresent() ? 1 : 0;
    CallFailure failure =
        Failures.of(
            new ActivityFailure(
                "",
                0,
                startedEventId,
                call.activity(),
                call.id(),
                RetryState.RETRY_STATE_UNSPECIFIED,
                "",
                cause));
    end(
        shared
            .map(it -> CallSharing.failed(it, failure))
            .orElse(only(new Event.Failed(call.id(), failure))));
  }

  private static CallSharing.Outcome only(Event event) {
    return new CallSharing.Outcome(List.of(event), List.of(), List.of());
  }

  private void check(String id, CallFailure failure) {
    scene.say("%s %s fails: %s", run.id(), id, failure.withCode());
    Invariant.APPROVED.require(
        failure.code() != RunbookError.APPROVAL_UNPROVEN
            && failure.code() != RunbookError.RUN_UNPROVEN,
        "the run has made a call that the worker finds unproven",
        failure.message());
    Invariant.ENDS_OR_ASKS.require(
        failure.code() != RunbookError.INTERNAL_ERROR, "the worker has crashed", failure.message());
  }

  private void end(CallSharing.Outcome outcome) {
    for (Event event : outcome.events()) {
      if (event instanceof Event.Failed(String id, CallFailure failure)) {
        check(id, failure);
      }
    }
    over.set(true);
    run.take(outcome);
  }
}
