package dev.tasuki.sandbox.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FakeAwsBeforeMotoIT {
  @AutoClose private final FakeAws aws = FakeAwsSetup.beforeMoto();
  private final FakeAwsCaller caller = new FakeAwsCaller(aws, "AKIATEST");

  @Test
  void aVolumeOfMotoIsMadeOnceShowsLateAndIsCreatingAtFirst() throws IOException {
    aws.play(FakeAwsTest.documented(1));
    aws.play(
        "faults: [{operation: ec2:CreateVolume, fault: lost-answer, times: 1}, {operation: ec2:DescribeVolumes, fault: stale, times: 1}]");
    String volume = "{Size: 4321, AvailabilityZone: ap-northeast-1a, ClientToken: once}";
    assertThat(caller.outcome("ec2:CreateVolume", volume)).isEqualTo(FakeAwsCaller.CUT);
    caller.answer("ec2:CreateVolume", volume);
    assertThat(
            Stream.generate(() ->
                    caller
                        .answer("ec2:DescribeVolumes", "{Filters: [{Name: size, Values: [4321]}]}")
                        .findValuesAsText("State")
                        .toString())
                .limit(4))
        .containsExactly("[]", "[creating]", "[creating]", "[available]");
  }

  @Test
  void theFailedPartOfABatchNeverReachesMoto() throws IOException {
    aws.play(FakeAwsTest.documented(1));
    String queue = "{QueueUrl: " + aws.resource("queues/orders").path("QueueUrl");
    JsonNode answer =
        caller.answer(
            "sqs:SendMessageBatch",
            queue + ", Entries: [{Id: first, MessageBody: a}, {Id: second, MessageBody: b}]}");
    assertThat(answer.path("Successful").findValuesAsText("Id")).containsExactly("first");
    assertThat(answer.path("Failed").findValuesAsText("Id")).containsExactly("second");
    assertThat(
            aws.call("sqs:ReceiveMessage", queue + ", MaxNumberOfMessages: 10}")
                .findValuesAsText("Body"))
        .containsExactly("a");
  }

  @Test
  void aStaleReadGetsWhatItGotBeforeTheChange() {
    aws.play("faults: [{operation: s3:GetObject, fault: stale, times: 1}]");
    aws.call(
        "s3:CreateBucket",
        "{Bucket: stale-reads, CreateBucketConfiguration: {LocationConstraint: ap-northeast-1}}");
    String object = "{Bucket: stale-reads, Key: 'a b/襷+%?'";
    assertThat(caller.outcome("s3:HeadObject", object + "}")).startsWith("404");
    aws.call("s3:PutObject", object + ", Body: b2xk}");
    assertThat(caller.outcome("s3:GetObject", object + "}")).isEqualTo("200 old");
    caller.answer("s3:PutObject", object + ", Body: bmV3}");
    assertThat(caller.outcome("s3:GetObject", object + "}")).isEqualTo("200 old");
    assertThat(caller.outcome("s3:GetObject", object + "}")).isEqualTo("200 new");
    assertThat(caller.answer("s3:HeadObject", object + "}").path("ContentLength").asInt())
        .isEqualTo(3);
  }

  @Test
  void anAssumedRoleIsInItsOwnAccount() {
    String key =
        caller
            .answer(
                "sts:AssumeRole",
                "{RoleArn: 'arn:aws:iam::210987654321:role/r', RoleSessionName: me}")
            .findPath("AccessKeyId")
            .asText();
    assertThat(
            new FakeAwsCaller(aws, key)
                .answer("sts:GetCallerIdentity", "{}")
                .path("Account")
                .asText())
        .isEqualTo("210987654321");
    assertThat(aws.effects().requests()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "ec2:CreateNetworkInsightsPath, {}",
    "sqs:StartMessageMoveTask, {}",
    "health:DescribeEvents, {}",
    "eks:ListInsights, {clusterName: a}",
    "arc-zonal-shift:ListZonalShifts, {}",
    "arc-zonal-shift:StartZonalShift, {}"
  })
  void aGapOfMotoIsARefusal(String operation, String parameters) {
    assertThat(caller.outcome(operation, parameters))
        .startsWith("400")
        .contains("the fake AWS does not implement " + operation);
  }

  @Test
  void aCallOfSetupThatMotoRefusesIsNamedWithItsLine() {
    assertThatThrownBy(
            () -> aws.play("setup:\n  - {operation: sqs:GetQueueUrl, with: {QueueName: nowhere}}"))
        .hasMessageContainingAll("scenario:2: sqs:GetQueueUrl", "does not exist");
  }
}
