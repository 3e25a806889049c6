package dev.tasuki.activities.aws.action.query;

import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.protocol.activity.LeftOpen;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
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

  /** A query costs money, so its handler stops it if this wait fails. */
  static AwsAnswer await(AwsStep step, String id, Supplier<Optional<AwsAnswer>> ended) {
    step.opening(LeftOpen.Kind.WORK, id, Text.of("left-open.query", id));
    Optional<AwsAnswer> end = step.poll(PATIENCE, ended);
    if (end.isEmpty()) {
      throw new RunbookException(
          RunbookError.STEP_LATE, Text.of("query.timeout", id, DurationText.write(PATIENCE)));
    }
    step.closed(id);
    return end.get();
  }

  static RunbookException failed(String id, String why) {
    return new RunbookException(RunbookError.TARGET_INVALID, Text.of("query.failed", id, why));
  }

  static String cell(String value) {
    return ShortText.of(Masks.overField(value), CELL_LENGTH);
  }
}
