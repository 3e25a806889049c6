package dev.tasuki.activities.aws.call;

import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.ProxyRefusal;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/** What an error of AWS means: by its code first, since services differ in the status. */
public final class ErrorCodes {
  private static final Set<String> EXPIRED =
      Set.of("ExpiredToken", "ExpiredTokenException", "RequestExpired");
  private static final Pattern DENIED =
      Pattern.compile(
          "(AccessDenied|Unauthorized|NotAuthorized|SubscriptionRequired|InvalidSignature).*"
              + "|AuthFailure|InvalidClientTokenId|UnrecognizedClientException"
              + "|SignatureDoesNotMatch|OptInRequired");
  private static final Pattern BUSY =
      Pattern.compile(
          "ScalingActivityInProgress|ResourceContention|OperationAborted"
              + "|ConcurrentModification(Exception)?|InsufficientInstanceCapacity");
  private static final Pattern ABSENT =
      Pattern.compile("NoSuch.*|.*(NotFound|DoesNotExist|NonExistent|Nonexistent).*");

  /** Some services send these with a status below 500. */
  private static final Pattern UNDECIDED =
      Pattern.compile("Internal.*|ServerException|ServiceUnavailable.*|RequestTimeout.*");

  private ErrorCodes() {}

  /** The same as what the SDK throws. */
  public static AwsError of(AwsServiceException thrown) {
    Optional<AwsErrorDetails> details = Optional.ofNullable(thrown.awsErrorDetails());
    return new AwsError(
        thrown.statusCode(),
        details.map(AwsErrorDetails::errorCode).orElse(""),
        details.map(AwsErrorDetails::errorMessage).orElse("no explanation"),
        Objects.requireNonNullElse(thrown.requestId(), ""));
  }

  /** The SDK takes a proxy's refusal for an answer, although it has neither code nor request id. */
  public static boolean isOfProxy(AwsError error) {
    return ProxyRefusal.refusesLogin(error.status())
        && error.requestId().isEmpty()
        && error.code().isEmpty();
  }

  public static TargetFailure failure(AwsError error) {
    if (isOfProxy(error)) {
      return new TargetFailure.Unsent(new ProxyRefusal(error.status()).withAdvice());
    }
    String id = error.requestId().isEmpty() ? "" : " [" + error.requestId() + "]";
    Text message =
        Text.of(
            "aws.error",
            error.status(),
            error.code(),
            ShortText.of(String.valueOf(error.getMessage()), 800) + id);
    return refusal(error)
        .<TargetFailure>map(code -> new TargetFailure.Refused(code, message, Optional.empty()))
        .orElseGet(() -> new TargetFailure.Unanswered(message));
  }

  public static boolean throttled(AwsError error) {
    return AwsServiceException.builder()
        .statusCode(error.status())
        .awsErrorDetails(AwsErrorDetails.builder().errorCode(error.code()).build())
        .build()
        .isThrottlingException();
  }

  public static boolean expired(AwsError error) {
    return EXPIRED.contains(error.code());
  }

  /** Why AWS did not do it; empty where it may have. */
  public static Optional<RunbookError> refusal(AwsError error) {
    String code = error.code();
    int status = error.status();
    if (throttled(error)) {
      return Optional.of(RunbookError.TARGET_THROTTLED);
    }
    // Before the status: ResourceContention, which nothing was done for, comes with 500.
    if (BUSY.matcher(code).matches()) {
      return Optional.of(RunbookError.TARGET_TRANSIENT);
    }
    // S3 reports a copy that broke off with 200.
    if (status < 300 || status == 408 || status >= 500 || UNDECIDED.matcher(code).matches()) {
      return Optional.empty();
    }
    if (DENIED.matcher(code).matches() || expired(error) || status == 401 || status == 403) {
      return Optional.of(RunbookError.TARGET_DENIED);
    }
    boolean absent =
        status == 404
            || ABSENT.matcher(code).matches()
            || (error.is("ValidationError")
                && String.valueOf(error.getMessage()).contains("not found"));
    return Optional.of(absent ? RunbookError.TARGET_NOT_FOUND : RunbookError.TARGET_INVALID);
  }
}
