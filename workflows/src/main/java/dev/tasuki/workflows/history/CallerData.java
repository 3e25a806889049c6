package dev.tasuki.workflows.history;

import dev.tasuki.protocol.activity.ActionCall;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.enums.v1.RetryState;
import io.temporal.api.failure.v1.Failure;
import io.temporal.failure.ActivityFailure;
import io.temporal.payload.context.ActivitySerializationContext;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowLocal;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The data converter on the workflow side; the SDK creates one for each activity call. It gives the
 * call an id, and accepts only a result or failure with that id. Anything else is treated as a lost
 * response.
 */
final class CallerData extends ProvenData {
  /** How far the clocks of starter and Temporal may be apart. */
  private static final Duration CLOCKS = Duration.ofMinutes(1);

  private static final WorkflowLocal<Integer> CALLS = WorkflowLocal.withCachedInitial(() -> 0);

  private final String activity;
  private final Instant called;
  private String call = "";

  CallerData(PayloadProofs proofs, ActivitySerializationContext context) {
    super(proofs, Workflow.getInfo().getWorkflowId());
    this.activity = context.getActivityType();
    this.called = proofs.now();
  }

  @Override
  public Optional<Payloads> toPayloads(Object... values) {
    CALLS.set(CALLS.get() + 1);
    // A reset keeps this run id, and the answers before it.
    call = Workflow.getInfo().getOriginalExecutionRunId() + "/" + CALLS.get();
    // A call without arguments needs a value to carry its proof.
    Object[] input = values == null || values.length == 0 ? new Object[] {""} : values;
    boolean backdated = input[0] instanceof ActionCall action && backdated(action);
    return proofs
        .writer(workflow, backdated ? "backdated" : ActivityData.CALL + activity, call)
        .toPayloads(input);
  }

  /**
   * Whether the history claims to predate its signed start. Such a false time could have exempted
   * it from proofs.
   */
  private boolean backdated(ActionCall action) {
    Instant began = Instant.ofEpochMilli(Workflow.getInfo().getRunStartedTimestampMillis());
    return began.plus(CLOCKS).isBefore(action.lineage().since());
  }

  @Override
  void require(Payload value, Class<?> type) {
    requireOfThisCall(value, ActivityData.ANSWER + activity);
  }

  private void requireOfThisCall(Payload value, String use) {
    requireThat(value, use, label -> label.isFor(workflow, use) && label.call().equals(call));
  }

  private void requireThat(Payload value, String what, Predicate<ProofLabel> fits) {
    if (!proofs.counts(value, called, fits)) {
      // It counts as started: the activity may still be at work.
      throw new ActivityFailure(
          "unproven",
          1,
          1,
          activity,
          call,
          RetryState.RETRY_STATE_NON_RETRYABLE_FAILURE,
          "",
          proofs.refuse(workflow, what));
    }
  }

  /**
   * Timeouts and cancellations need no proof: the server creates them, and they make no claim about
   * what the activity did.
   */
  @Override
  public RuntimeException failureToException(Failure failure) {
    Failure reported = failure;
    while (reported.hasActivityFailureInfo() || reported.hasTimeoutFailureInfo()) {
      reported = reported.getCause();
    }
    String use = ActivityData.useOf(reported);
    try {
      if (reported.hasApplicationFailureInfo()) {
        requireOfThisCall(reported.getEncodedAttributes(), use);
      }
      // Heartbeats name no call.
      Predicate<ProofLabel> fits =
          label -> label.isFor(workflow, "") || (isOwn(label) && label.call().equals(call));
      return proofs.reader(value -> requireThat(value, use, fits)).failureToException(failure);
    } catch (ActivityFailure unproven) {
      return unproven;
    }
  }
}
