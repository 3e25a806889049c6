package dev.tasuki.activities.aws.action.ssm;

import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.protocol.activity.LeftOpen;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A command or an automation that has begun.
 *
 * @param ended its output, once it has ended
 * @param cancel the request that ends it early
 */
record SsmExecution<O>(AwsStep step, String id, Supplier<Optional<O>> ended, AwsCall cancel) {
  private static final String ID = "execution";
  private static final Duration TO_STOP = Duration.ofMinutes(2);
  private static final Duration IN_A_PROBE = Duration.ofSeconds(30);

  /** The id that an earlier attempt was given. */
  static Optional<String> noted(AwsStep step) {
    return step.notes().find(ID).map(Object::toString);
  }

  /** Sends the request that begins one. Until AWS has answered, only its document is known. */
  static AwsAnswer begin(AwsStep step, AwsCall start, String document) {
    step.opening(LeftOpen.Kind.WORK, document, Text.of("left-open.ssm", document));
    return step.change(start);
  }

  /** Cancels it, and waits for its end: AWS accepts the request long before the work stops. */
  void stop() {
    if (ended.get().isEmpty()) {
      step.stop(cancel, "InvalidAutomationStatusUpdateException");
      step.confirm(id, () -> ended.get().isPresent());
    }
  }

  /** Waits for its end, and cancels it when its time is up. */
  O await(Duration within) {
    step.note(ID, id);
    step.opening(LeftOpen.Kind.WORK, id, Text.of("left-open.ssm", id));
    step.say(Text.of("aws.waiting", id));
    return step.poll(within, ended)
        .orElseGet(() -> {
          step.tryChange(cancel, "InvalidAutomationStatusUpdateException");
          return step.await(id, within.plus(TO_STOP), ended);
        });
  }

  /** A probe has a minute, and is repeated for five; then responders are told this. */
  O probed() {
    return step.poll(IN_A_PROBE, ended)
        .orElseThrow(
            () -> new RunbookException(RunbookError.TARGET_TRANSIENT, Text.of("ssm.running", id)));
  }
}
