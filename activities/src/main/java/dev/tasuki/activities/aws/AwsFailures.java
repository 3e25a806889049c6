package dev.tasuki.activities.aws;

import com.google.common.base.Throwables;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.call.ErrorCodes;
import dev.tasuki.activities.aws.call.NoAwsAnswer;
import dev.tasuki.activities.dispatch.FailureReader;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.util.Objects;
import java.util.Optional;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;

/** Reads the exceptions of the AWS SDK, by error code and not by class. */
public final class AwsFailures implements FailureReader {
  @Override
  public Optional<TargetFailure> read(Throwable thrown) {
    return switch (thrown) {
      case AwsError answer -> Optional.of(ErrorCodes.failure(answer));
      case NoAwsAnswer none -> Optional.of(none.failure());
      case AwsServiceException answer -> read(ErrorCodes.of(answer));
      case ApiCallTimeoutException late ->
          Optional.of(new TargetFailure.Unanswered(Text.of("aws.timeout")));
      case ApiCallAttemptTimeoutException late ->
          Optional.of(new TargetFailure.Unanswered(Text.of("aws.timeout")));
      case AbortedException aborted ->
          Optional.of(new TargetFailure.Unanswered(Text.of("aws.aborted")));
      case SdkClientException client when client.getCause() == null -> unsigned(client);
      default -> Optional.empty();
    };
  }

  /** Whether a time limit of the SDK or of the network ended a call. */
  public static boolean isTimeout(Throwable thrown) {
    return CauseText.isTimeout(thrown)
        || Throwables.getCausalChain(thrown).stream()
            .anyMatch(cause ->
                cause instanceof ApiCallTimeoutException
                    || cause instanceof ApiCallAttemptTimeoutException);
  }

  /** Failures of the SDK itself, before anything is sent. */
  private static Optional<TargetFailure> unsigned(SdkClientException e) {
    String message = Objects.requireNonNullElse(e.getMessage(), "");
    return message.startsWith("Unable to load credentials")
        ? Optional.of(
            new TargetFailure.Refused(
                RunbookError.TARGET_DENIED, Text.of("account.no-credentials"), Optional.empty()))
        : Optional.empty();
  }

  /** The code for credentials that could not be had: the request that needed them was not sent. */
  static RunbookError ofCredentials(SdkException e) {
    return new AwsFailures().read(e).orElse(null) instanceof TargetFailure.Refused refused
        ? refused.code()
        : RunbookError.TARGET_UNSENT;
  }
}
