package dev.tasuki.activities.aws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.values.error.RunbookError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

class AwsFailuresTest {
  private static TargetFailure read(int status, String code) {
    return new AwsFailures()
        .read(
            AwsServiceException.builder()
                .statusCode(status)
                .awsErrorDetails(
                    AwsErrorDetails.builder().errorCode(code).errorMessage("Wait.").build())
                .build())
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "400,ResourceNotFoundException,TARGET_NOT_FOUND",
    "400,AWS.SimpleQueueService.NonExistentQueue,TARGET_NOT_FOUND",
    "503,RequestLimitExceeded,TARGET_THROTTLED",
    "400,AccessDeniedException,TARGET_DENIED",
    "400,NotImplementedInFake,TARGET_INVALID",
    "200,InternalError,OUTCOME_UNKNOWN",
    "400,InternalServiceError,OUTCOME_UNKNOWN",
    "408,'',OUTCOME_UNKNOWN"
  })
  void theCodeDecidesBeforeTheStatus(int status, String code, RunbookError expected) {
    assertThat(
            read(status, code) instanceof TargetFailure.Refused refused
                ? refused.code()
                : RunbookError.OUTCOME_UNKNOWN)
        .isEqualTo(expected);
  }

  @Test
  void whatAwsWasTooBusyForDidNotHappenWhateverTheStatusIs() {
    assertThat(read(500, "ResourceContention"))
        .isInstanceOfSatisfying(
            TargetFailure.Refused.class,
            refused -> assertThat(refused.code()).isEqualTo(RunbookError.TARGET_TRANSIENT));
    assertThat(read(500, "InternalFailure")).isInstanceOf(TargetFailure.Unanswered.class);
  }
}
