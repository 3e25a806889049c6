package dev.tasuki.sandbox.aws;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.Effect;
import dev.tasuki.sandbox.fake.LoopbackHttp.Request;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FakeAwsTest {
  private static final String VOLUMES =
      """
      answers:
        - operation: ec2:CreateVolume
          create: volumes/vol-${id}
          set: {VolumeId: "vol-${id}", Size: "${request.Size}", KmsKeyId: "${request.KmsKeyId}"}
          answer: ${resource}
        - {operation: ec2:DescribeVolumes, page-size: 400, answer: {Volumes: "${resources.volumes}"}}
      """;

  @AutoClose private final FakeAws aws = FakeAwsSetup.alone();
  private final FakeAwsCaller caller = new FakeAwsCaller(aws, "AKIATEST");

  static String documented(int number) throws IOException {
    String page =
        Files.readString(
            Path.of(System.getProperty("tasuki.home", ".."), "docs/write/fake-aws.md"));
    return Pattern.compile("(?s)```yaml\n(?!runbook:)(.*?)```")
        .matcher(page)
        .results()
        .toList()
        .get(number)
        .group(1);
  }

  @Test
  void theDatabaseOfTheManualRebootsOnceAndComesBack() throws IOException {
    aws.play(documented(0));
    String orders = "{dbInstanceIdentifier: orders}";
    assertThat(caller.outcome("rds:RebootDBInstance", orders)).isEqualTo(FakeAwsCaller.CUT);
    assertThat(caller.outcome("rds:RebootDBInstance", orders)).contains("InvalidDBInstanceState");
    assertThat(
            Stream.generate(() ->
                    caller
                        .answer("rds:DescribeDBInstances", orders)
                        .findPath("DBInstanceStatus")
                        .asText())
                .limit(3))
        .containsExactly("rebooting", "rebooting", "available");
    assertThat(caller.outcome("rds:DescribeDBInstances", "{DBInstanceIdentifier: other}"))
        .startsWith("404")
        .contains("DBInstanceNotFound");
    assertThat(aws.effects().effects()).extracting(Effect::name).containsExactly("orders");
  }

  @Test
  void aTokenHasOneEffectHoweverManySendItAtOnce() {
    aws.play(VOLUMES);
    List<CompletableFuture<JsonNode>> sent =
        Stream.generate(() ->
                CompletableFuture.supplyAsync(
                    () -> caller.answer("ec2:CreateVolume", "{Size: 8, ClientToken: a}"),
                    Thread::startVirtualThread))
            .limit(30)
            .toList();
    assertThat(sent.stream().map(CompletableFuture::join).distinct()).hasSize(1);
    assertThat(caller.outcome("ec2:CreateVolume", "{Size: 9, ClientToken: a}"))
        .contains("IdempotentParameterMismatch");
    assertThat(aws.effects().effects()).hasSize(1);

    caller.answer("ec2:CreateVolume", "{Size: 8, ClientToken: b}");
    assertThat(aws.effects().repeated()).as("the same change under another token").hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "throttled, RequestLimitExceeded, 0",
    "denied, UnauthorizedOperation, 0",
    "error, InternalFailure, 0",
    "error-after-effect, InternalFailure, 1",
    "lost-request, connection cut, 0",
    "lost-answer, connection cut, 1"
  })
  void aFaultMeetsTheRequestsThatItNames(String fault, String outcome, int effects) {
    aws.play(
        VOLUMES
            + "faults: [{operation: ec2:Create*, when: {Size: 8}, skip: 1, times: 1, fault: "
            + fault
            + "}]");
    caller.answer("ec2:CreateVolume", "{Size: 8}");
    caller.answer("ec2:CreateVolume", "{Size: 9}");
    assertThat(caller.outcome("ec2:CreateVolume", "{Size: 8}")).contains(outcome);
    caller.answer("ec2:CreateVolume", "{Size: 8}");
    assertThat(aws.call("ec2:DescribeVolumes", "{}").path("Volumes"))
        .hasSize(3 + effects)
        .hasSameSizeAs(aws.effects().effects());
  }

  @Test
  void aDryRunChangesNothingAndUsesUpNoLostAnswer() {
    aws.play(VOLUMES + "faults: [{operation: ec2:CreateVolume, fault: lost-answer, times: 1}]");
    assertThat(caller.outcome("ec2:CreateVolume", "{DryRun: true}")).startsWith("412");
    assertThat(aws.call("ec2:DescribeVolumes", "{}").path("Volumes")).isEmpty();
    assertThat(caller.outcome("ec2:CreateVolume", "{}")).isEqualTo(FakeAwsCaller.CUT);
  }

  @Test
  void aSlowAccountHoldsUpNoOther() {
    aws.play(VOLUMES + "faults: [{operation: '*', account: 012345678901, fault: slow, for: 1h}]");
    String key =
        caller
            .answer(
                "sts:AssumeRole",
                "{RoleArn: 'arn:aws:iam::012345678901:role/r', RoleSessionName: me}")
            .findPath("AccessKeyId")
            .asText();
    CompletableFuture<String> slow =
        CompletableFuture.supplyAsync(
            () -> new FakeAwsCaller(aws, key).outcome("ec2:CreateVolume", "{}"),
            Thread::startVirtualThread);
    assertThat(Await.until(Duration.ofMinutes(1), () -> aws.requests().size() == 2)).isTrue();
    assertThat(caller.answer("ec2:DescribeVolumes", "{}").path("Volumes")).isEmpty();
    assertThat(slow).isNotDone();
  }

  @Test
  void aThousandResourcesComeInPages() {
    aws.play(VOLUMES);
    IntStream.range(0, 1000).forEach(size -> aws.call("ec2:CreateVolume", "{Size: " + size + "}"));
    List<JsonNode> pages =
        new ArrayList<>(List.of(caller.answer("ec2:DescribeVolumes", "{MaxResults: 5}")));
    while (pages.getLast().has("NextToken")) {
      pages.add(
          caller.answer(
              "ec2:DescribeVolumes", "{NextToken: " + pages.getLast().path("NextToken") + "}"));
    }
    assertThat(pages)
        .extracting(page -> page.path("Volumes").size())
        .containsExactly(5, 400, 400, 195);
    assertThat(pages).flatMap(page -> page.findValuesAsText("VolumeId")).doesNotHaveDuplicates();
  }

  @Test
  void textOfARequestComesBackAsItWasAndIsNeverFilledIn() {
    aws.play(VOLUMES);
    String text = "${account} <a>&\" 襷 +%2F\n";
    caller.answer("ec2:CreateVolume", Json.write(Map.of("KmsKeyId", text)));
    assertThat(caller.answer("ec2:DescribeVolumes", "{}").findValuesAsText("KmsKeyId"))
        .containsExactly(text);
  }

  @Test
  void anAnswerThatDoesNotFitTheModelIsARefusalWithoutEffect() {
    aws.play(
        "answers: [{operation: ec2:CreateVolume, create: v/a, set: {Size: big}, answer: '${resource}'}]");
    assertThat(caller.outcome("ec2:CreateVolume", "{}"))
        .startsWith("400")
        .contains("does not implement", "big");
    assertThat(aws.resource("v/a").isMissingNode()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ec2:CreateVolume",
        "sqs:CreateQueue",
        "eks:CreateCluster",
        "route53:CreateHostedZone"
      })
  void whatNobodyPlaysAndRubbishAreRefused(String operation) {
    assertThat(caller.outcome(operation, "{}"))
        .startsWith("400")
        .contains("the fake AWS does not implement " + operation);
    aws.answerEverything();
    Request good = FakeAwsCaller.call(operation, "{}", "AKIATEST").request();
    assertThat(List.of("%zz<{", "[1]", "Action=Nothing"))
        .allSatisfy(body ->
            assertThat(
                    caller.outcome(
                        new Request("POST", good.rawPath(), "", good.headers(), Content.of(body))))
                .startsWith("400")
                .contains("the fake AWS does not implement"));
    assertThat(aws.effects().effects()).isEmpty();
    assertThat(caller.outcome(good)).startsWith("20");
  }
}
