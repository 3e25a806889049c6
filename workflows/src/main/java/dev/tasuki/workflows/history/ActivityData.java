package dev.tasuki.workflows.history;

import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.values.error.RunbookException;
import io.temporal.activity.Activity;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.failure.v1.Failure;
import io.temporal.failure.ApplicationFailure;
import io.temporal.payload.context.ActivitySerializationContext;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The data converter on the activity side; the SDK creates one for each attempt. It accepts only
 * input that the workflow wrote for this activity, and labels the result with the id of that call.
 */
final class ActivityData extends ProvenData {
  static final String CALL = "call ";
  static final String ANSWER = "answer ";

  /** Temporal's longest workflow task. A call that is scheduled later than this is a copy. */
  private static final Duration LONGEST_TASK = Duration.ofMinutes(2);

  private final String activity;
  private boolean timed;
  private String call = "";

  ActivityData(PayloadProofs proofs, ActivitySerializationContext context) {
    super(proofs, Objects.requireNonNullElse(context.getWorkflowId(), ""));
    this.activity = context.getActivityType();
    this.timed = !context.isLocal();
  }

  /** The type of a failure stays readable, and decides what a run does next. */
  static String useOf(Failure failure) {
    return "failure " + failure.getApplicationFailureInfo().getType();
  }

  @Override
  void require(Payload value, Class<?> type) {
    Predicate<ProofLabel> fits = label -> label.isFor(workflow, CALL + activity) && inTime(label);
    if (!proofs.counts(value, proofs.now(), fits)) {
      throw proofs.refuse(workflow, CALL + activity).refusal();
    }
    requireReadable(value);
    call = proofs.label(value).map(ProofLabel::call).orElse("");
  }

  /** Both times are by Temporal's clock. */
  private boolean inTime(ProofLabel label) {
    return !timed
        || Activity.getExecutionContext().getInfo().getScheduledTimestamp()
            <= label.at().plus(LONGEST_TASK).toEpochMilli();
  }

  /**
   * An activity with an interface is given its input before it has a context, or can map a failure.
   */
  @Override
  public Object[] fromPayloads(Optional<Payloads> values, Class<?>[] types, Type[] generics) {
    timed = false;
    try {
      if (types.length == 0) {
        var _ = fromPayloads(0, values, String.class, String.class);
      }
      return super.fromPayloads(values, types, generics);
    } catch (RunbookException e) {
      throw e.error().category().passing()
          ? e
          : ApplicationFailure.newNonRetryableFailure(
              e.getMessage(), e.error().id(), FailureDetails.of(e.error(), e.text()));
    }
  }

  @Override
  public Optional<Payloads> toPayloads(Object... values) {
    return proofs.writer(workflow, ANSWER + activity, call).toPayloads(values);
  }

  @Override
  public Failure exceptionToFailure(Throwable thrown) {
    return proofs.failure(thrown, workflow, ActivityData::useOf, call);
  }
}
