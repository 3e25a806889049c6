package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.processes.Await;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.view.ChatNotes;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.sandbox.slack.Gestures;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.testing.SampleAlert;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whole runs on real parts, by users who never leave Slack. */
@WithSandbox
@Tag(LongSuite.INCIDENTS)
final class SlackRunsIT {
  private static final Duration SOON = Duration.ofMinutes(2);

  @Test
  void aRunIsStartedByItsFormFoundAtHomeApprovedByTwoAtOnceAndStopped(Sandbox sandbox)
      throws Exception {
    SeenInSlack seen = new SeenInSlack(sandbox);
    Gestures taro = seen.as(DemoPerson.TARO);
    Gestures hanako = seen.as(DemoPerson.HANAKO);
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    taro.command("start node-replace target=prod-a patience=5s steady=5s");
    taro.awaitWindow("parameter:node");
    List<String> nodes = List.of();
    for (int tries = 0; nodes.isEmpty() && tries < 20; tries++) {
      nodes = taro.choices("parameter:node", "");
    }
    assertThat(nodes).contains(recovery.node());
    taro.fill("parameter:node", recovery.node()).fill("mode", "execute").submit();
    taro.awaitWindow("This is production");
    taro.fill("name", "prod-a").submit();
    String started = taro.awaitTold("Started").text().split("`", -1)[1];
    seen.message(started, ApprovalReference.APPROVE);
    hanako.command("");
    assertThat(hanako.awaitWindow("Waiting for you").json().toString())
        .containsPattern("Approve\\? [^\"]*" + recovery.node());
    taro.command("mine");
    assertThat(taro.awaitWindow("Started by you").json().toString())
        .contains(started)
        .doesNotContain(recovery.node());
    hanako.clickInWindow(RunButtons.DETAILS, started);
    hanako.awaitWindow(ApprovalReference.APPROVE);
    hanako.command("deny " + started + " let the alert do it");
    hanako.awaitWindow("let the alert do it");
    hanako.submit();
    assertThat(recovery.awaitEnd(started).state()).isEqualTo(RunState.DENIED);
    seen.message(started, "denied by hanako");

    sandbox.blockEvictions();
    String run = recovery.alert();
    ChannelMessage approval = seen.message(run, ApprovalReference.APPROVE);
    // A click is acknowledged before it is carried out, so these two overlap.
    taro.click(approval, ApprovalReference.APPROVE);
    hanako.click(approval, ApprovalReference.APPROVE);
    List<GivenAnswer> answers =
        recovery.await(run, "changes", view -> !view.changes().isEmpty()).answers();
    assertThat(answers).hasSize(1);
    String winner = answers.getFirst().person();
    assertThat((winner.equals(DemoPerson.TARO) ? hanako : taro).awaitTold("TSK314").text())
        .contains(winner);
    seen.message(run, "waits for budget");

    seen.click(taro, run, RunButtons.STOP);
    taro.awaitWindow("Undo what");
    taro.fill("changes", "undo").fill("reason", "it hangs").submit();
    assertThat(recovery.awaitEnd(run).state()).isEqualTo(RunState.ABORTED);
    assertThat(recovery.schedulable()).isTrue();
  }

  @Test
  void whoOpensTheFixOfAnAlertApprovesItWithASecondClickOnlyIfThePolicySaysSo(Sandbox sandbox)
      throws Exception {
    SeenInSlack seen = new SeenInSlack(sandbox);
    Gestures hanako = seen.as(DemoPerson.HANAKO);

    ChannelMessage first = finding(sandbox, Recovery.ofSomeNode(sandbox).node());
    hanako.click(first, RunButtons.FIX);
    String own = hanako.awaitTold("node-report:").text().split("`", -1)[1];
    seen.click(hanako, own, ApprovalReference.APPROVE);
    hanako.awaitTold("TSK313");
    assertThat(seen.watch().awaitApprovalRequest(own).answers()).isEmpty();
    Gestures taro = seen.as(DemoPerson.TARO);
    taro.click(first, RunButtons.FIX);
    assertThat(taro.awaitWindow(ApprovalReference.APPROVE).json().toString())
        .contains(own, "opened by hanako");
    taro.clickInWindow(ApprovalReference.APPROVE, own);
    assertThat(seen.watch().awaitEnd(own).state()).isEqualTo(RunState.DONE);

    String usual = Files.readString(sandbox.configuration());
    try {
      reload(sandbox, usual.replace("\npolicy:\n", "\npolicy:\n  alert-is-requester: true\n"));
      String node = Recovery.ofSomeNode(sandbox).node();
      ChannelMessage finding = finding(sandbox, node);
      assertThat(Await.until(SOON, () -> homeOf(hanako).contains("Report " + node))).isTrue();

      hanako.click(finding, RunButtons.FIX);
      ChannelMessage asked = seen.message("node-report:", "Approval needed · Report " + node);
      JsonNode request = Json.mapper().valueToTree(asked.blocks());
      assertThat(request.toString())
          .containsSubsequence(
              "ShopMachineStuck",
              "A mount blocks " + node,
              "prod-a",
              "disruptive",
              ApprovalReference.APPROVE,
              "opened by hanako");
      assertThat(request.findValues("confirm")).isEmpty();
      hanako.click(asked, ApprovalReference.APPROVE);

      String fix =
          ApprovalReference.parse(request.findValuesAsText("value").getFirst())
              .orElseThrow()
              .workflowId();
      RunView end = seen.watch().awaitEnd(fix);
      assertThat(end.state()).isEqualTo(RunState.DONE);
      assertThat(end.changes()).flatMap(RunChange::approvedBy).containsExactly("hanako");
    } finally {
      reload(sandbox, usual);
    }
  }

  /** Sends an alert; the message in which its diagnosis offers the fix. */
  private static ChannelMessage finding(Sandbox sandbox, String node) {
    String body =
        SampleAlert.of(
            "ShopMachineStuck",
            sandbox.clusterName(),
            node,
            "firing",
            Instant.now(),
            new TreeMap<>());
    String run = Recovery.runs(AlertPosts.answerTo(() -> sandbox.postAlert(body))).getFirst();
    ChannelMessage message = new SeenInSlack(sandbox).message(run, RunButtons.FIX);
    assertThat(message.blocks().toString()).contains("A mount blocks " + node, "Report " + node);
    return message;
  }

  private static String homeOf(Gestures member) {
    try {
      member.command("");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while opening the home", e);
    }
    return member.awaitWindow("Waiting for you").json().toString();
  }

  private static void reload(Sandbox sandbox, String yaml) throws IOException {
    Files.move(
        Files.writeString(sandbox.folder().resolve("new.yml"), yaml),
        sandbox.configuration(),
        StandardCopyOption.ATOMIC_MOVE);
    StarterApi starter = new StarterApi("http://127.0.0.1:" + sandbox.ports().starterManagement());
    String inForce = "\"inForce\":\"" + Json.digestOfText(yaml);
    assertThat(
            Await.until(
                SOON,
                () ->
                    starter
                        .get("/health/ready", sandbox.person(DemoPerson.HANAKO))
                        .body()
                        .contains(inForce)))
        .isTrue();
  }

  @Test
  @OnlyInLongSuite
  void formsAndTasksAreAnsweredAndTheEndArrivesThoughSlackRefusesIt(Sandbox sandbox)
      throws Exception {
    SeenInSlack seen = new SeenInSlack(sandbox);
    Gestures hanako = seen.as(DemoPerson.HANAKO);
    String run = ManualStart.execute(sandbox, "by-hand", Map.of(), "the provider is down");
    seen.message(run, RunButtons.ANSWER);

    hanako.command("pause " + run + " one moment");
    seen.click(hanako, run, RunButtons.RESUME);
    hanako.awaitWindow("This resumes the run");
    hanako.submit();
    seen.watch().await(run, "goes on", view -> view.state() != RunState.PAUSED);

    seen.click(hanako, run, RunButtons.ANSWER);
    hanako.awaitWindow("parameter:percent");
    hanako.fill("parameter:percent", "80").submit();
    assertThat(hanako.awaitWindow("at most 50").json().toString()).doesNotContain("Refused");
    hanako.fill("parameter:percent", "30").submit();
    seen.message(run, "answered by hanako");
    seen.message(run, "Move 30 %");
    hanako.command("locks");
    assertThat(hanako.awaitTold("Locks").toString()).contains("prod-a/provider", run);
    seen.click(hanako, run, RunButtons.ANSWER);
    hanako.awaitWindow("The old record");
    Cli terminal = new Cli(sandbox, DemoPerson.HANAKO);
    seen.slack().faults().archive("C0TASUKI01");
    try {
      hanako.fill("checklist:1", "done").fill("parameter:proof", "OPS-1").submit();
      assertThat(seen.watch().awaitEnd(run).state()).isEqualTo(RunState.DONE);
      assertThat(
              Await.until(
                  SOON,
                  () ->
                      sandbox
                          .api()
                          .get("/api/v1/runs?state=done", sandbox.person(DemoPerson.HANAKO))
                          .body()
                          .matches("(?s).*" + run + "[^}]*\"ended\".*")))
          .isTrue();
      assertThat(terminal.show(run)).contains("Slack is behind", "is_archived");
    } finally {
      seen.slack().faults().recover();
    }
    seen.message(run, "· done");
    seen.watch().await(run, "has told Slack", view -> !ChatNotes.isBehind(view));
  }
}
