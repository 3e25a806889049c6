package dev.tasuki.activities.aws.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tasuki.activities.aws.AwsFailures;
import dev.tasuki.activities.aws.QueuedAws;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.aws.operation.SdkJars;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SdkCallsTest {
  private static final AwsCall LIST = AwsCall.of("eks", "ListClusters", Map.of());
  private static final AwsCall UPDATE =
      AwsCall.of("eks", "UpdateClusterVersion", Map.of("name", "prod", "version", "1.33"));
  private static final AwsCall STOP =
      AwsCall.of("ec2", "StopInstances", Map.of("instanceIds", List.of("i-1")));

  @AutoClose private final QueuedAws aws = new QueuedAws();
  private final SdkCalls calls = aws.calls();
  private final RecordingAttempt attempt = new RecordingAttempt(Calls.of("a", "b"));

  private static TargetFailure failure(Runnable calling) {
    return new AwsFailures().read(catchThrowable(calling::run)).orElseThrow();
  }

  @Test
  void aChangeThatIsFencedOffIsNotSent() {
    assertThatThrownBy(() -> calls.change(attempt.refusedAfter(0), UPDATE))
        .isInstanceOfSatisfying(
            RunbookException.class, e -> assertThat(e.error()).isEqualTo(RunbookError.FENCED));
    assertThat(aws.asked()).isEmpty();
  }

  @Test
  void wrongParametersFailBeforeTheFenceAndAreNotQuoted() {
    for (AwsCall wrong :
        List.of(
            UPDATE.with("nmae", "hush"),
            UPDATE.with("force", "hush"),
            UPDATE.with("name", ""),
            UPDATE.with("name", List.of("hush")),
            LIST.with("maxResults", 1L << 40))) {
      assertThatThrownBy(() -> calls.change(attempt, wrong))
          .hasMessageNotContaining("hush")
          .isInstanceOfSatisfying(
              RunbookException.class,
              e -> assertThat(e.error()).isEqualTo(RunbookError.INPUT_INVALID));
    }
    assertThat(attempt.fences()).isZero();
  }

  @Test
  void aRepeatedChangeHasTheSameTokenAndAnotherRequestAnother() {
    aws.then(200, "{}");
    calls.change(attempt, UPDATE);
    calls.change(new RecordingAttempt(Calls.repeated(attempt.call())), UPDATE);
    calls.change(attempt, UPDATE.with("name", "test"));
    assertThat(aws.asked())
        .map(request -> request.contains(UPDATE.token(attempt)))
        .containsExactly(true, true, false);
    assertThat(attempt.auditIds()).containsExactly("request-1", "request-3");
  }

  @Test
  void accountsThatShareAClientSignAsThemselves() {
    aws.then(200, "{}");
    calls.read(attempt, LIST);
    calls.read(attempt, LIST.inAccount("bank"));
    assertThat(aws.asked().getFirst()).contains("Credential=shop/");
    assertThat(aws.asked().getLast()).contains("Credential=bank/");
  }

  @Test
  void throttlingSlowsOneServiceOfOneAccountAndOnlyAReadIsSentAgain() {
    aws.thenError(400, "ThrottlingException", "slow")
        .thenError(400, "ThrottlingException", "slow")
        .then(200, "{'clusters':['a']}");
    assertThat(failure(() -> calls.change(attempt, UPDATE)))
        .isEqualTo(
            new TargetFailure.Refused(
                RunbookError.TARGET_THROTTLED,
                Text.of("aws.error", 400, "ThrottlingException", "slow [request-1]"),
                Optional.empty()));
    assertThat(calls.read(attempt, LIST.inRegion("us-east-1")).texts("clusters"))
        .containsExactly("a");
    assertThat(aws.asked()).hasSize(3);
    assertThat(calls.rates().of("shop", "eu-west-1", "eks", "ListClusters").perSecond())
        .isBetween(13.0, 14.0);
    assertThat(calls.rates().of("bank", "eu-west-1", "eks", "ListClusters").perSecond())
        .isEqualTo(50);
    assertThat(calls.rates().of("shop", "eu-west-1", "ecs", "ListClusters").perSecond())
        .isEqualTo(50);
  }

  @Test
  void rubbishSilenceAndAnEndlessAnswerLeaveTheOutcomeUnknown() {
    aws.then(200, "{'update': hush").then(_ -> {}).then(200, " ".repeat(17 << 20));
    assertThat(
            Stream.of(UPDATE, UPDATE.within(Duration.ofSeconds(1)), UPDATE)
                .map(call -> failure(() -> calls.change(attempt, call))))
        .hasOnlyElementsOfType(TargetFailure.Unanswered.class)
        .map(TargetFailure::message)
        .allSatisfy(
            message -> assertThat(message).contains("shop, eu-west-1").doesNotContain("hush"))
        .anyMatch(message -> message.contains("16 MiB"));
  }

  @Test
  void anErrorDoesNotQuoteTheSessionToken() {
    aws.thenError(403, "InvalidSignatureException", "token:" + QueuedAws.SESSION_TOKEN);
    assertThatThrownBy(() -> calls.read(attempt, LIST)).hasMessage("token:***").hasNoCause();
  }

  @Test
  void aRehearsalSendsNothingButADryRun() {
    String error = "<Response><Errors><Error><Code>%s</Code></Error></Errors></Response>";
    aws.then(412, error.formatted("DryRunOperation"))
        .then(403, error.formatted("UnauthorizedOperation"))
        .then(200, "<a/>");
    assertThat(calls.rehearse(attempt, UPDATE)).isFalse();
    assertThat(calls.rehearse(new RecordingAttempt(Calls.diagnosing(attempt.call())), STOP))
        .isFalse();
    assertThat(calls.rehearse(attempt, STOP)).isTrue();
    assertThatThrownBy(() -> calls.rehearse(attempt, STOP)).isInstanceOf(AwsError.class);
    assertThatThrownBy(() -> calls.rehearse(attempt, STOP))
        .hasMessageContaining("like a real request");
    assertThat(aws.asked()).hasSize(3).allMatch(request -> request.contains("DryRun=true"));
  }

  @ParameterizedTest
  @CsvSource({"1,a,true,1", "2,ab,true,1", "3,abc,true,3", "4,abcd,false,3", "5,abcd,false,3"})
  void pagesAreJoinedUpToTheLimit(int limit, String items, boolean truncated, int requests) {
    aws.then(200, "{'clusters':['a','b'],'nextToken':'1'}")
        .then(200, "{'nextToken':'2'}")
        .then(200, "{'clusters':['c','d']}");
    AwsAnswer answer = calls.readAll(attempt, LIST, limit);
    assertThat(String.join("", answer.texts("clusters"))).isEqualTo(items);
    assertThat(answer.bool("truncated")).isEqualTo(truncated);
    assertThat(aws.asked()).hasSize(requests);
  }

  @Test
  void pagesThatGoInACircleEnd() {
    aws.then(200, "{'nextToken':'same'}");
    assertThat(calls.readAll(attempt, LIST, 10).bool("truncated")).isTrue();
    assertThat(aws.asked()).hasSize(2).last().asString().contains("nextToken=same");
  }

  @Test
  void jarsAreFoundInAnInstallationAndInARepository() {
    assertThat(new SdkJars(Path.of("/lib/sdk-core-2.1.jar")).ofService("logs"))
        .isEqualTo(Path.of("/lib/cloudwatchlogs-2.1.jar"));
    assertThat(new SdkJars(Path.of("/r/sdk-core/2.1/sdk-core-2.1.jar")).ofModule("eks"))
        .isEqualTo(Path.of("/r/eks/2.1/eks-2.1.jar"));
  }

  @Test
  void theBuildFetchesTheJarOfEveryService() throws IOException {
    assertThat(Files.readString(Path.of("../libs/aws-services/pom.xml")))
        .contains(
            AwsServices.names().stream()
                .map(name ->
                    AwsServices.of(name)
                        .metadata()
                        .sdkPackage()
                        .replaceAll(".*\\.(.*)", "<artifactId>$1<"))
                .toList());
  }
}
