package dev.tasuki.activities.aws.action.query;

import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** The wait for a query, and the bounds of its rows. */
final class StartedQueries {
  /** Less than an attempt may take, so that there is time to stop the query. */
  private static final Duration PATIENCE = Duration.ofMinutes(9);

  private static final int CELL_LENGTH = 4_000;

  private StartedQueries() {}

  /** A query costs money, so one that is late or cancelled is stopped. */
  static AwsAnswer await(
      AwsStep step, String id, Supplier<Optional<AwsAnswer>> ended, AwsCall stop) {
    // Logs refuses to stop a query that has just ended.
    Runnable stopping = () -> step.find(stop, "InvalidParameterException");
    Optional<AwsAnswer> end = step.poll(PATIENCE, ended, stopping);
    if (end.isEmpty()) {
      stopping.run();
      throw new RunbookException(
          RunbookError.STEP_LATE, Text.of("query.timeout", id, DurationText.write(PATIENCE)));
    }
    return end.get();
  }

  static RunbookException failed(String id, String why) {
    return new RunbookException(RunbookError.TARGET_INVALID, Text.of("query.failed", id, why));
  }

  static String cell(String value) {
    return ShortText.of(Masks.overField(value), CELL_LENGTH);
  }
}
