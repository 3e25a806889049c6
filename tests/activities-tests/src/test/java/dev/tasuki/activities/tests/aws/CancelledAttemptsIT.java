package dev.tasuki.activities.tests.aws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.shipped.TypedAwsHandlers;
import dev.tasuki.activities.tests.aws.DispatchingWorker.Interruption;
import dev.tasuki.activities.tests.aws.DispatchingWorker.Started;
import dev.tasuki.activities.tests.git.ApprovedQueueMerge;
import dev.tasuki.activities.tests.kubernetes.StuckJobs;
import dev.tasuki.catalogue.git.MergePullRequest;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.activity.LeftOpen;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.values.error.RunbookError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each handler with a cleanup is interrupted by a real Temporal server. */
class CancelledAttemptsIT {
  private static final String OPEN = "AuthorizeSecurityGroupIngress";
  private static final String MOVE = "ModifyNetworkInterfaceAttribute";

  @AutoClose private static RehearsedAccount account;
  @AutoClose private static DispatchingWorker worker;
  private static HandlerList handlers;

  @BeforeAll
  static void startServers(@TempDir Path folder) throws IOException {
    account = new RehearsedAccount(folder);
    worker = new DispatchingWorker(folder);
    handlers =
        new HandlerList(TypedAwsHandlers.on(account.calls(), InstantSource.system()), Set.of());
  }

  @AfterEach
  void resume() {
    worker.paused = false;
  }

  private static InterruptedStep begin(String row) {
    return account.begin(ActionRow.named(row));
  }

  private static Started start(InterruptedStep step) {
    return worker.start(handlers, step.facts().action(), step.call());
  }

  /** Starts the step, and does something before AWS answers this request. */
  private static Started during(String request, InterruptedStep step, Consumer<Started> event) {
    try (Barrier answer = account.holdAnswer(request)) {
      Started attempt = start(step).until(answer::reached);
      event.accept(attempt);
      return attempt;
    }
  }

  private static Started cancelledDuring(String request, InterruptedStep step) {
    return during(request, step, it -> it.interrupt(Interruption.CANCEL));
  }

  private static String rules(InterruptedStep step) {
    Map<String, String> state = account.state(ActionRow.named("isolate"), step);
    return state.get("securityGroups.ipPermissions")
        + state.get("securityGroups.ipPermissionsEgress");
  }

  private static void denyOnce(String operation) {
    account.play(
        Map.of("faults", List.of(Map.of("operation", operation, "fault", "denied", "times", 1))));
  }

  /** Replaces the answer that begins some work with one whose work never ends by itself. */
  private static void endless(
      String operation, String resource, Map<String, String> state, Map<String, String> answer) {
    account.play(
        Map.of(
            "answers",
            List.of(
                Map.of(
                    "operation", operation, "create", resource, "set", state, "answer", answer))));
  }

  private static InterruptedStep endlessCommand() {
    InterruptedStep step = begin("command");
    endless(
        "ssm:SendCommand",
        "commands/1",
        Map.of(
            "CommandId",
            "1",
            "Comment",
            "${request.Comment}",
            "InstanceId",
            "i-0123456789abcdef0",
            "Status",
            "InProgress"),
        Map.of("Command", "${resource}"));
    return step;
  }

  @ParameterizedTest
  @CsvSource({"CANCEL, CANCELLED", "PAUSE, FENCED", "RESET, FENCED", "TERMINATE, FENCED"})
  void anIsolationClosesItsGroup(Interruption how, RunbookError error) {
    InterruptedStep step = begin("isolate");
    FailureDetails failure = during(OPEN, step, it -> it.interrupt(how)).fails(error);
    assertThat(rules(step)).isEmpty();
    assertThat(LeftOpen.in(failure.noted())).isEmpty();
    assertThat(account.effects())
        .endsWith(OPEN, "RevokeSecurityGroupIngress", "RevokeSecurityGroupEgress");
  }

  @Test
  void anIsolationThatAwsRefusesClosesItsGroupForBothKindsOfAddress() {
    InterruptedStep step = begin("isolate");
    var prefixes =
        List.of(Map.of("Ipv6Prefix", "2001:db8::/80"), Map.of("Ipv6Prefix", "2001:db8:1::/80"));
    account.alter(
        Map.of(
            "ec2:DescribeNetworkInterfaces",
            Map.of("NetworkInterfaces", List.of(Map.of("Ipv6Prefixes", prefixes)))));
    during(
            OPEN,
            step,
            _ -> {
              assertThat(rules(step)).contains("0.0.0.0/0", "::/0");
              denyOnce("ec2:" + MOVE);
            })
        .fails(RunbookError.TARGET_DENIED);
    assertThat(rules(step)).isEmpty();
  }

  @Test
  void aPauseClosesTheGroupAndLeavesTheRulesOfOthers() {
    InterruptedStep step = begin("isolate");
    during(
            OPEN,
            step,
            it -> {
              worker.paused = true;
              String group =
                  LeftOpen.in(it.stored())
                      .orElseThrow()
                      .warning()
                      .argumentOf("left-open.group", 0)
                      .orElseThrow()
                      .english();
              account
                  .calls()
                  .change(
                      step,
                      AwsCall.of(
                          "ec2",
                          "AuthorizeSecurityGroupEgress",
                          Map.of(
                              "groupId",
                              group,
                              "ipPermissions",
                              List.of(
                                  Map.of(
                                      "ipProtocol",
                                      "-1",
                                      "ipRanges",
                                      List.of(Map.of("cidrIp", "10.1.2.3/32")))))));
            })
        .fails(RunbookError.PAUSED);
    assertThat(rules(step)).contains("10.1.2.3/32").doesNotContain("0.0.0.0/0");
  }

  @Test
  void anotherWorkerClosesTheGroupDuringAPauseButNotAfterALaterAttemptHasOpenedIt() {
    InterruptedStep step = begin("isolate");
    denyOnce("ec2:RevokeSecurityGroupIngress");
    Started first = start(step).until(() -> Collections.frequency(account.effects(), MOVE) == 2);
    Map<String, Object> notes = first.stored();
    assertThat(
            LeftOpen.in(first.interrupt(Interruption.CANCEL).fails(RunbookError.CANCELLED).noted()))
        .isPresent();
    assertThat(rules(step)).contains("0.0.0.0/0");

    worker.paused = true;
    first.cleanUp(notes).succeeds();
    assertThat(rules(step)).isEmpty();

    worker.paused = false;
    Started second =
        first.repeat(notes).until(() -> account.effects().contains("AuthorizeSecurityGroupEgress"));
    denyOnce("ec2:RevokeSecurityGroupIngress");
    Map<String, Object> later =
        second.interrupt(Interruption.CANCEL).fails(RunbookError.CANCELLED).noted();
    first.cleanUp(notes).succeeds();
    assertThat(rules(step)).contains("0.0.0.0/0");
    second.cleanUp(later).succeeds();
    assertThat(rules(step)).isEmpty();
  }

  @Test
  void aCommandIsCancelledAndItsEndIsAwaited() {
    InterruptedStep step = endlessCommand();
    account.play(
        Map.of(
            "answers",
            List.of(
                Map.of(
                    "operation",
                    "ssm:CancelCommand",
                    "resource",
                    "commands/1",
                    "set",
                    Map.of("Status", "Cancelling"),
                    "then",
                    List.of(Map.of("after-reads", 1, "set", Map.of("Status", "Cancelled")))))));
    cancelledDuring("SendCommand", step).fails(RunbookError.CANCELLED);
    assertThat(account.effects()).containsExactly("SendCommand", "CancelCommand");
    assertThat(account.requests("ListCommandInvocations")).as("reads of its result").isOne();
  }

  @Test
  void aCommandThatCannotBeCancelledHasAnUnknownOutcome() {
    InterruptedStep step = endlessCommand();
    denyOnce("ssm:CancelCommand");
    assertThat(
            cancelledDuring("SendCommand", step)
                .fails(RunbookError.OUTCOME_UNKNOWN)
                .messageText()
                .english())
        .startsWith("Systems Manager may still be running 1.");
  }

  @Test
  void afterAFailedFenceOnlyTheRunStopsACommandAlthoughItsIdWasNeverStored() {
    Map<String, Object> notes = new TreeMap<>();
    Started lost =
        during(
            "SendCommand",
            endlessCommand(),
            it -> {
              notes.putAll(it.stored());
              it.interrupt(Interruption.PAUSE);
            });
    lost.fails(RunbookError.FENCED);
    assertThat(account.effects()).containsExactly("SendCommand");
    assertThat(LeftOpen.in(notes)).isPresent();
    lost.cleanUp(notes).succeeds();
    assertThat(account.effects()).containsExactly("SendCommand", "CancelCommand");
  }

  @Test
  void anAutomationIsStopped() {
    InterruptedStep step = begin("automation");
    endless(
        "ssm:StartAutomationExecution",
        "automations/1",
        Map.of(
            "DocumentName", "${request.DocumentName}", "AutomationExecutionStatus", "InProgress"),
        Map.of("AutomationExecutionId", "1"));
    cancelledDuring("StartAutomationExecution", step).fails(RunbookError.CANCELLED);
    assertThat(account.effects())
        .containsExactly("StartAutomationExecution", "StopAutomationExecution");
  }

  @ParameterizedTest
  @CsvSource({"logs, Query, CANCEL, CANCELLED", "athena, QueryExecution, TERMINATE, FENCED"})
  void aQueryIsStoppedAlsoAfterItsRunHasEnded(
      String row, String query, Interruption how, RunbookError error) {
    InterruptedStep step = begin(row);
    account.alter(
        Map.of(
            "logs:GetQueryResults",
            Map.of("status", "Running"),
            "athena:GetQueryExecution",
            Map.of("QueryExecution", Map.of("Status", Map.of("State", "RUNNING")))));
    during("Start" + query, step, it -> it.interrupt(how)).fails(error);
    assertThat(account.requests("Stop" + query)).isOne();
  }

  @Test
  void anUploadIsAborted() {
    InterruptedStep step = begin("large object");
    account.play(
        Map.of(
            "answers",
            List.of(Map.of("operation", "s3:AbortMultipartUpload", "answer", Map.of()))));
    cancelledDuring("UploadPartCopy", step).fails(RunbookError.CANCELLED);
    assertThat(account.effects())
        .containsExactly("CreateMultipartUpload", "UploadPartCopy", "AbortMultipartUpload");
  }

  @Test
  void workThatCannotBeStoppedIsAwaited() {
    cancelledDuring("UpdateClusterVersion", begin("control plane")).succeeds();
  }

  @Test
  void aPullRequestLeavesTheQueueByItsOwnWorkerOrByAnother() throws Exception {
    try (ApprovedQueueMerge merge = new ApprovedQueueMerge()) {
      Started first =
          worker.start(merge.handlers(), MergePullRequest.CONTRACT.name(), merge.call());
      first.until(merge::isQueued).interrupt(Interruption.CANCEL).fails(RunbookError.CANCELLED);
      assertThat(merge.isQueued()).isFalse();

      Started second = first.repeat(Map.of()).until(merge::isQueued);
      assertThat(LeftOpen.in(second.stored())).isPresent();
      second.cleanUp(second.stored()).succeeds();
      assertThat(merge.isQueued()).isFalse();
      second.interrupt(Interruption.TERMINATE);
    }
  }

  @Test
  void theJobOfAScriptThatIsStartingIsDeletedByItsOwnWorkerOrByAnother(@TempDir Path folder)
      throws IOException {
    try (StuckJobs jobs = new StuckJobs(folder)) {
      Started first =
          worker.start(
              jobs.handlers(), ActionPhase.RESERVE.activityOf(RunScript.NAME), jobs.reservation());
      first.until(jobs::exist).interrupt(Interruption.CANCEL).fails(RunbookError.CANCELLED);
      assertThat(jobs.exist()).isFalse();

      first
          .repeat(Map.of())
          .until(jobs::exist)
          .interrupt(Interruption.TERMINATE)
          .fails(RunbookError.FENCED);
      assertThat(jobs.exist()).isTrue();
      first.cleanUp(Map.of()).succeeds();
      assertThat(jobs.exist()).isFalse();
    }
  }
}
