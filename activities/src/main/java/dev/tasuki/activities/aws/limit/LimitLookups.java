package dev.tasuki.activities.aws.limit;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.call.ErrorCodes;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.TreeMap;

/** Reads for the limits of one change. What cannot be read in whole refuses the change. */
final class LimitLookups {
  private static final int MOST = 10_000;

  private final Attempt attempt;
  private final AwsCall change;
  private final AwsCalls reads;

  LimitLookups(Attempt attempt, AwsCall change, AwsCalls reads) {
    this.attempt = attempt;
    this.change = change;
    this.reads = reads;
  }

  /** Where the change goes, unless it names a region. What does not exist gives an empty answer. */
  AwsAnswer read(AwsCall call) {
    AwsCall placed =
        call.inAccount(change.account())
            .inRegion(call.region().isEmpty() ? change.region() : call.region());
    try {
      AwsAnswer answer = reads.readAll(attempt, placed, MOST);
      if (answer.bool("truncated")) {
        throw new RunbookException(
            RunbookError.TARGET_UNTOUCHABLE, Text.of("limit.too-many", change, call));
      }
      return answer;
    } catch (AwsError e) {
      if (e.is("NoSuchEntity", "NoSuchTagSet", "NoSuchBucket")) {
        return new AwsAnswer(new TreeMap<>(), e.requestId());
      }
      throw new RunbookException(
          ErrorCodes.refusal(e)
              .filter(code -> code != RunbookError.TARGET_NOT_FOUND)
              .orElse(RunbookError.TARGET_TRANSIENT),
          Text.of("limit.unread", change, call, e.code()),
          e);
    }
  }
}
