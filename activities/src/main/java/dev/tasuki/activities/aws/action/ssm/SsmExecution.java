package dev.tasuki.activities.aws.action.ssm;

import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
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

  /** Waits for its end; cancels it when its time is up, or the step is cancelled. */
  O await(Duration within) {
    step.note(ID, id);
    step.say(Text.of("aws.waiting", id));
    return step.poll(within, ended, () -> step.stop(cancel))
        .orElseGet(
            () -> {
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
