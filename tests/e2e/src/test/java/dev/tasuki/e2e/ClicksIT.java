package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.processes.Await;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.sandbox.slack.EphemeralMessage;
import dev.tasuki.sandbox.slack.FakeSlack;
import dev.tasuki.sandbox.slack.Signing;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Clicks in Slack, on real parts: what counts, what does not, and who is told why. */
@WithSandbox
final class ClicksIT {
  private static final Duration SOON = Duration.ofMinutes(1);

  @Test
  void onlyAGenuineClickOfAnApproverOnAnOpenQuestionCountsAndItCountsOnce(Sandbox sandbox)
      throws InterruptedException {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.alert();
    recovery.awaitApprovalRequest(run);
    ChannelMessage request = question(sandbox, run);
    String hanako = sandbox.person(DemoPerson.HANAKO).slackUser();
    String taro = sandbox.person(DemoPerson.TARO).slackUser();
    String jiro = sandbox.person(DemoPerson.JIRO).slackUser();
    FakeSlack slack = sandbox.slack().fake();

    for (Signing bad : List.of(Signing.WRONG_SECRET, Signing.TOO_OLD, Signing.NONE)) {
      assertThat(slack.clickAs(hanako, request.ts(), ApprovalReference.APPROVE, bad).status())
          .as("signature %s", bad)
          .isEqualTo(401);
      assertTold(slack, hanako, "nothing was changed");
    }
    slack.clickAs(jiro, request.ts(), ApprovalReference.APPROVE);
    assertTold(slack, jiro, "TSK312");
    assertThat(recovery.awaitApprovalRequest(run).open().approvals().getFirst().approved())
        .isEmpty();
    recovery.assertUntouched();

    int before = told(slack, hanako).size();
    assertThat(slack.clickAs(hanako, request.ts(), ApprovalReference.APPROVE).status())
        .isEqualTo(200);
    slack.clickStale(hanako, request, ApprovalReference.APPROVE);
    assertThat(Await.until(SOON, () -> told(slack, hanako).size() >= before + 2)).isTrue();
    RunView end = recovery.awaitEnd(run);
    recovery.assertReplacedOnce(end);
    assertThat(end.changes()).allMatch(change -> change.approvedBy().equals(List.of("hanako")));

    slack.clickStale(taro, request, ApprovalReference.APPROVE);
    assertTold(slack, taro, "TSK314");
  }

  @Test
  void whoAskedForTheRunCannotApproveItByAClick(Sandbox sandbox) throws InterruptedException {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String hanako = sandbox.person(DemoPerson.HANAKO).slackUser();
    FakeSlack slack = sandbox.slack().fake();
    String command =
        "start node-replace node=%s target=%s patience=5s steady=5s mode=execute"
            .formatted(recovery.node(), sandbox.clusterName());
    // The confirmation of another plan is answered with the right one.
    slack.command(hanako, command + " confirm:0:");
    slack.command(hanako, command + " " + confirmation(slack, hanako) + sandbox.clusterName());
    String run = started(slack, hanako);
    recovery.awaitApprovalRequest(run);
    slack.clickAs(hanako, question(sandbox, run).ts(), ApprovalReference.APPROVE);
    assertTold(slack, hanako, "TSK313");
    recovery.assertUntouched();
    slack.submitDeny(
        sandbox.person(DemoPerson.TARO).slackUser(),
        question(sandbox, run).ts(),
        ApprovalReference.DENY,
        "a test");
    assertThat(recovery.awaitEnd(run).state()).isEqualTo(RunState.DENIED);
    recovery.assertUntouched();
  }

  private static ChannelMessage question(Sandbox sandbox, String run) {
    return new SeenInSlack(sandbox).message(run, ApprovalReference.APPROVE);
  }

  private static void assertTold(FakeSlack slack, String user, String words) {
    assertThat(Await.until(SOON, () -> told(slack, user).stream().anyMatch(t -> t.contains(words))))
        .as("%s is told \"%s\"; was told: %s", user, words, told(slack, user))
        .isTrue();
  }

  /** What this person is asked to add once they have seen the plan. */
  private static String confirmation(FakeSlack slack, String user) {
    Pattern asked = Pattern.compile("confirm:[0-9a-f]+:");
    assertThat(
            Await.until(
                SOON, () -> told(slack, user).stream().anyMatch(t -> asked.matcher(t).find())))
        .isTrue();
    Matcher last = asked.matcher(String.join("\n", told(slack, user)));
    assertThat(last.find()).isTrue();
    return last.group();
  }

  /** The run that this person was told of last. */
  private static String started(FakeSlack slack, String user) {
    return UnattendedSandbox.await(
            () -> told(slack, user).stream().filter(text -> text.contains("Started")).toList(),
            all -> !all.isEmpty())
        .getLast()
        .replaceAll("(?s).*Started `([^`]+)`.*", "$1");
  }

  private static List<String> told(FakeSlack slack, String user) {
    return slack.ephemeral(user).stream().map(EphemeralMessage::text).toList();
  }
}
