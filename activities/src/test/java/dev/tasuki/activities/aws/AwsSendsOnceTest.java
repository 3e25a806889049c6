package dev.tasuki.activities.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.FailureReader;
import dev.tasuki.activities.dispatch.FaultyServer;
import dev.tasuki.activities.dispatch.NetworkFailures;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.handler.Attempt;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The AWS SDK repeats no change, whatever becomes of it. */
class AwsSendsOnceTest {
  private static final String GROUPS =
      "text/xml\n<DescribeAutoScalingInstancesResponse"
          + " xmlns=\"http://autoscaling.amazonaws.com/doc/2011-01-01/\">"
          + "<DescribeAutoScalingInstancesResult><AutoScalingInstances/>"
          + "</DescribeAutoScalingInstancesResult></DescribeAutoScalingInstancesResponse>";

  private static Optional<TargetFailure> read(Throwable thrown) {
    return Stream.<FailureReader>of(new AwsFailures(), new NetworkFailures())
        .flatMap(reader -> reader.read(thrown).stream())
        .findFirst();
  }

  private static Throwable terminate(SdkCalls aws) {
    return catchThrowable(() ->
        aws.change(
            attempt(),
            AwsCall.of(
                    "autoscaling",
                    "TerminateInstanceInAutoScalingGroup",
                    Map.of("instanceId", "i-1", "shouldDecrementDesiredCapacity", false))
                .within(Duration.ofSeconds(3))));
  }

  private static Attempt attempt() {
    return new RecordingAttempt(Calls.of("node", "n1"));
  }

  @ParameterizedTest
  @EnumSource
  void aTerminationIsSentOnce(FaultyServer.Manner manner) throws IOException {
    try (FaultyServer server =
            new FaultyServer(manner, GROUPS, request -> request.contains("Terminate"));
        SdkCalls aws = QueuedAws.calls(server.url())) {
      // A connection that is open already is where clients like to try once more.
      aws.read(attempt(), AwsCall.of("autoscaling", "DescribeAutoScalingInstances", Map.of()));
      Throwable thrown = terminate(aws);
      assertThat(server.changes()).isEqualTo(1);
      assertThat(read(thrown)).containsInstanceOf(TargetFailure.Unanswered.class);
    }
  }

  @Test
  void whereNothingListensNothingWasSent() {
    try (SdkCalls aws = QueuedAws.calls(FaultyServer.nobody())) {
      assertThat(read(terminate(aws))).containsInstanceOf(TargetFailure.Unsent.class);
    }
  }
}
