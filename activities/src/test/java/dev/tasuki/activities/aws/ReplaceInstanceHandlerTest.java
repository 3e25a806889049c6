package dev.tasuki.activities.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.activities.handler.ActionHandler.Outcome;
import dev.tasuki.activities.kubernetes.access.OneNodeCluster;
import dev.tasuki.catalogue.aws.ReplaceInstance.Input;
import dev.tasuki.catalogue.aws.ReplaceInstance.Output;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.protocol.activity.TargetClaim;
import dev.tasuki.values.error.RunbookException;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplaceInstanceHandlerTest {
  private static final String INSTANCE = "i-0123456789abcdef0";
  private static final Input N1 = new Input("n1", false);

  private AwsQueryServer aws;
  private SdkCalls calls;
  private OneNodeCluster cluster;
  private ReplaceInstanceHandler handler;
  private final ActionCall call = Calls.of("node", "n1");
  private final RecordingAttempt attempt = new RecordingAttempt(call);

  @BeforeEach
  void start() throws IOException {
    aws = new AwsQueryServer();
    calls = aws.calls();
    cluster = new OneNodeCluster("n1", "aws:///eu-west-1a/" + INSTANCE);
    handler = new ReplaceInstanceHandler(calls, cluster);
  }

  @AfterEach
  void stop() {
    calls.close();
    aws.close();
    cluster.close();
  }

  private static SortedMap<String, Object> identity() {
    SortedMap<String, Object> facts = new TreeMap<>();
    facts.put("instanceId", INSTANCE);
    facts.put("group", "workers");
    return facts;
  }

  private ProbeAnswer probe() {
    return handler.probe(N1, new RecordingAttempt(Calls.hinted(call, identity())));
  }

  @Test
  void theLimitsOfTheAccountRefuseTheLookAndTheChange() {
    try (ConfiguredAccounts accounts = aws.accounts();
        SdkCalls limited =
            new SdkCalls(
                new AccountAccess(accounts, List.of(), _ -> new TargetClaim.Totals(1, 201)))) {
      handler = new ReplaceInstanceHandler(limited, cluster);

      assertThatThrownBy(() -> handler.look(N1, attempt)).hasMessageContaining("targets-per-run");
      assertThatThrownBy(() -> handler.act(N1, attempt)).hasMessageContaining("targets-per-run");
      assertThat(attempt.fences()).isZero();
    }
  }

  @Test
  void theInstanceIsTerminatedThroughItsGroupWithoutLoweringIt() {
    Outcome<Output> outcome = handler.act(N1, attempt);

    assertThat(outcome.output()).isEqualTo(new Output(true, INSTANCE, "workers", "activity-1"));
    assertThat(aws.asked("TerminateInstanceInAutoScalingGroup"))
        .singleElement()
        .asString()
        .contains("InstanceId=" + INSTANCE, "ShouldDecrementDesiredCapacity=false");
    assertThat(attempt.fences()).isOne();
    assertThat(attempt.lastProgress())
        .containsEntry("instanceId", INSTANCE)
        .containsEntry("group", "workers");
  }

  @Test
  void anInstanceThatGoesAlreadyIsLeftToGo() {
    aws.instance("Terminating:Wait", "running");

    assertThat(handler.act(N1, attempt).changed()).isFalse();
    assertThat(aws.asked("TerminateInstanceInAutoScalingGroup")).isEmpty();
  }

  @Test
  void nothingIsTerminatedWhenTheFenceRefuses() {
    attempt.refusedAfter(0);

    assertThatThrownBy(() -> handler.act(N1, attempt)).isInstanceOf(RunbookException.class);
    assertThat(aws.asked("TerminateInstanceInAutoScalingGroup")).isEmpty();
  }

  @Test
  void anUnansweredTerminationIsNotRepeatedByTheClient() {
    aws.terminateAnswers(500);

    assertThatThrownBy(() -> handler.act(N1, attempt)).isInstanceOf(AwsError.class);
    assertThat(aws.asked("TerminateInstanceInAutoScalingGroup")).hasSize(1);
  }

  @Test
  void anInstanceOfNoGroupIsNotTouched() {
    aws.instance("", "running");

    assertThatThrownBy(() -> handler.act(N1, attempt))
        .hasMessageContaining("is in no Auto Scaling group of account \"shop\" in eu-west-1");
  }

  @Test
  void theLookNamesNodeInstanceAndGroup() {
    assertThat(handler.look(N1, attempt).facts())
        .containsEntry("nodeUid", "uid-of-n1")
        .containsEntry("instanceId", INSTANCE)
        .containsEntry("group", "workers");
  }

  @Test
  void theProbeKnowsTheInstanceWithoutItsNode() {
    cluster.forget();

    aws.instance("InService", "running");
    assertThat(probe()).isInstanceOf(ProbeAnswer.DidNotHappen.class);
    aws.instance("Terminating", "running");
    assertThat(probe()).isInstanceOf(ProbeAnswer.Happened.class);
    aws.instance("", "terminated");
    assertThat(probe())
        .isInstanceOfSatisfying(
            ProbeAnswer.Happened.class,
            happened ->
                assertThat(happened.answer().output())
                    .containsEntry("instanceId", INSTANCE)
                    .containsEntry("group", "workers")
                    .containsEntry("changed", true));
    aws.instance("", "running");
    assertThat(probe()).isInstanceOf(ProbeAnswer.CannotTell.class);
    assertThat(handler.probe(N1, attempt)).isInstanceOf(ProbeAnswer.CannotTell.class);
  }
}
