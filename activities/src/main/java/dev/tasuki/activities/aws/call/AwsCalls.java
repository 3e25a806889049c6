package dev.tasuki.activities.aws.call;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/**
 * Calls AWS for all handlers. Each method throws {@link AwsError} where AWS answers with an error.
 * Whatever else it throws is for the {@code FailureMapper}.
 */
public interface AwsCalls {
  /** Sends a request that changes nothing, as the identity that reads. Of a list it is one page. */
  AwsAnswer read(Attempt attempt, AwsCall call);

  /** Reads page after page. The answer's {@code truncated} says whether there may be more. */
  default AwsAnswer readAll(Attempt attempt, AwsCall call, int mostItems) {
    return JoinedPages.read(call, mostItems, () -> true, page -> read(attempt, page));
  }

  /** Stops what this step began. It is not fenced, since a cancelled attempt passes no fence. */
  AwsAnswer stop(Attempt attempt, AwsCall call);

  /**
   * Checks the limits, fences, and sends a change once, as the identity that changes. The handler
   * does not fence. A client token that is not given is made of the step and the request.
   */
  AwsAnswer change(Attempt attempt, AwsCall call);

  /**
   * Sends a command to a runner's instance, once. It uses the identity that changes, even in a
   * diagnosis, because the right to send one is root access. The caller checks the limits, which
   * count for neither a reading script nor the supervision of a running one.
   */
  AwsAnswer sendToRunner(Attempt attempt, AwsCall call, Runnable fence);

  /**
   * For a preview: checks the limits of a change, and sends it with {@code DryRun} where the
   * operation has that and the run does not only diagnose.
   *
   * @return whether AWS was asked
   */
  boolean rehearse(Attempt attempt, AwsCall call);

  /** As {@link AwsAccess#changeRole}. */
  default Optional<String> changeRole(Attempt attempt) {
    return Optional.empty();
  }

  /** As {@link AwsAccess#session}. */
  default AwsSession session(Attempt attempt, AwsSession.Wanted wanted) {
    throw new RunbookException(
        RunbookError.TARGET_UNCONFIGURED,
        Text.of("account.unknown", attempt.call().target().account()));
  }
}
