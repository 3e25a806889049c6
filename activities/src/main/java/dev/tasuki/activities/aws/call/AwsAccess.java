package dev.tasuki.activities.aws.call;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.net.URI;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsCredentials;

/** Says before each request whether it may be sent, where to and as whom. */
@FunctionalInterface
public interface AwsAccess {
  /**
   * Asked before the fence, so it may take its time. For anything but a read it checks the limits,
   * and that the credentials are those of the approved account.
   *
   * @param reads for what the limits have to look up, such as tags
   * @throws dev.tasuki.values.error.RunbookException where the request may not be sent, or no
   *     credentials can be had
   */
  AwsGrant grant(Attempt attempt, AwsCall call, RequestPurpose purpose, AwsCalls reads);

  /** AWS says that these credentials have expired: they are not to be given again. */
  default void expired(AwsGrant grant) {}

  /** The ARN of the role that changes the attempt's target; empty if its account has none. */
  default Optional<String> changeRole(Attempt attempt) {
    return Optional.empty();
  }

  /**
   * Credentials of the target for requests that Tasuki does not see. Only configured accounts have
   * them.
   */
  default AwsSession session(Attempt attempt, AwsSession.Wanted wanted) {
    throw new RunbookException(
        RunbookError.TARGET_UNCONFIGURED,
        Text.of("account.unknown", attempt.call().target().account()));
  }

  /** Why a request is sent. */
  enum RequestPurpose {
    READ,
    /** A preview of a change that nobody may have approved yet: its targets count already. */
    REHEARSAL,
    /** Stops what the attempt began, which no limit may hinder. */
    STOP,
    /** A command for a runner's instance, as {@link AwsCalls#sendToRunner} describes it. */
    RUNNER,
    CHANGE
  }

  /**
   * The destination and credentials of one request.
   *
   * @param account its name in tasuki.yml
   * @param region never empty
   * @param endpoint overrides the default AWS endpoint
   * @param credentials valid for at least another minute
   */
  record AwsGrant(
      String account, String region, Optional<URI> endpoint, AwsCredentials credentials) {}
}
