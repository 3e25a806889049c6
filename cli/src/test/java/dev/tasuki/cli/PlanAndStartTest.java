package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.api.OneOffPlan;
import dev.tasuki.protocol.api.OneOffRequest;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.runbook.pinned.AppliedSetting;
import dev.tasuki.runbook.pinned.SettingScope;
import dev.tasuki.runbook.plan.PlannedStep;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PlanAndStartTest {
  @AutoClose private final RecordingStarter starter = new RecordingStarter();

  private void plan(String environmentOfTarget) {
    starter.answer("POST /api/v1/plans", 200, planOn(environmentOfTarget));
  }

  private static PlanAnswer planOn(String environmentOfTarget) {
    return new PlanAnswer(
        "node-replace",
        "Replace a node",
        "sha256:abc",
        new Target("prod-a", "cluster", "prod", "eu-west-1", environmentOfTarget, "@sre"),
        new TreeMap<>(Map.of("node", "n1")),
        List.of(
            new PlanAnswer.Change(
                "drain",
                "Evict",
                "kubernetes.drain-node",
                "disruptive",
                Optional.of("Drain n1?"),
                Text.of("undo.none-because", "they run elsewhere"),
                List.of(),
                List.of(),
                false)),
        List.of(
            new PlannedStep(
                0,
                PlannedStep.Kind.ACTION,
                "drain",
                "Evict",
                List.of("kubernetes.drain-node"),
                Optional.empty(),
                Optional.of("disruptive"),
                Optional.empty(),
                Optional.of("Drain n1?"),
                Optional.empty(),
                Optional.of(Text.unkeyed("They run elsewhere.")),
                Optional.empty(),
                List.of(),
                List.of(),
                "")),
        List.of(
            new PlanAnswer.PlannedGate(
                "drain",
                "Drain n1?",
                "disruptive",
                "prod-a",
                List.of(List.of("@sre"), List.of("@sre"), List.of("@dba")),
                List.of("hanako", "taro"),
                Optional.of(Duration.ofHours(1)),
                List.of("chosen"),
                Optional.empty())),
        List.of(),
        List.of(
            new AppliedSetting(
                "node-replace",
                "limits.notReadyPercent",
                "40",
                Optional.of("20"),
                SettingScope.target("prod-a"))),
        List.of());
  }

  @Test
  void aPlanShowsStepsTargetsAndWhoMayPassTheGatesAndStartsNothing() {
    plan("production");
    CommandRun run = starter.run("plan", "node-replace", "-p", "node=n1", "--details");
    assertThat(run.code).isZero();
    assertThat(run.out)
        .contains("Environment: production, cluster prod-a")
        .contains("Not by a user whose answer to a form the run relies on")
        .contains("drain: Evict [kubernetes.drain-node, disruptive]")
        .contains("no undo: They run elsewhere.")
        .contains("2 approvals, each by a different approver, from @sre")
        .contains("One approval from @dba")
        .contains("If you start the run: hanako, taro")
        .contains("expires after 1h");
    assertThat(starter.requests).extracting(r -> r.line()).containsExactly("POST /api/v1/plans");
    assertThat(starter.bodies("POST").getFirst()).contains("\"node\":\"n1\"");
    String shortPlan = starter.run("plan", "node-replace").out;
    assertThat(shortPlan)
        .contains("May change\n  Evict [", "notReadyPercent = 40 (default: 20), on prod-a");
    assertThat(run.out).startsWith(shortPlan + "Steps\n");
    assertThat(starter.run("plan", "node-replace", "--output", "json").out)
        .contains("\"gates\":[{\"step\":\"drain\"");
  }

  @Test
  void whoDoesNotTypeTheNameOfAProductionTargetStartsNothing() {
    plan("production");
    CommandRun run = starter.runTyping("yes", "start", "node-replace", "--mode", "execute");
    assertThat(run.code).isEqualTo(1);
    assertThat(run.err).contains("not started", "prod-a");
    assertThat(starter.requests).extracting(r -> r.line()).containsExactly("POST /api/v1/plans");
  }

  @Test
  void pastedCommandsEndAtADotAndStartOnlyWithTheDigestThatWasConfirmed() {
    OneOffPlan.Call call =
        new OneOffPlan.Call(
            "drain",
            "kubectl drain n1",
            "kubernetes.drain-node",
            "disruptive",
            new TreeMap<>(Map.of("node", "n1")));
    starter.answer(
        "POST /api/v1/one-off-plans",
        200,
        new OneOffPlan(
            "sha256:shown",
            "It hangs",
            Optional.empty(),
            List.of(call),
            List.of(),
            planOn("production")));
    starter.answer(
        "POST /api/v1/one-off-runs",
        202,
        new StartAnswer(ShownRun.ID, false, ShownRun.LINKS, List.of()));
    Function<String, CommandRun> confirming =
        typed ->
            CommandRun.answering(
                List.of("kubectl drain n1", "", "uptime", ".", typed),
                starter.environment(),
                "do",
                "--after",
                "7f3");

    assertThat(confirming.apply("yes").code).isEqualTo(1);
    assertThat(starter.run("do", "--after", "7f3").err).contains("Nothing was started", "--yes");
    assertThat(starter.requests).allMatch(it -> it.line().endsWith("one-off-plans"));

    assertThat(confirming.apply("prod-a").out)
        .contains("kubectl drain n1", "kubernetes.drain-node", "Reason: It hangs");
    OneOffRequest sent = Json.read(starter.bodies("POST").getLast(), OneOffRequest.class);
    assertThat(sent.commands()).contains("kubectl drain n1\n\nuptime\n");
    assertThat(sent.digest()).contains("sha256:shown");
    assertThat(sent.target()).contains("prod-a");
  }

  @Test
  void elsewhereAYesIsEnoughAndAScriptSaysItBeforehand() {
    plan("staging");
    starter.answer(
        "POST /api/v1/runs", 202, new StartAnswer(ShownRun.ID, false, ShownRun.LINKS, List.of()));
    assertThat(starter.runTyping("yes", "start", "node-replace", "--mode", "execute").code)
        .isZero();
    CommandRun script = starter.run("start", "node-replace", "--mode", "execute", "--yes");
    assertThat(script.code).isZero();
    assertThat(script.out).contains("Environment: staging, cluster prod-a");
    assertThat(script.asked).isEmpty();
  }

  @Test
  void executingShowsThePlanAsksForTheTargetsNameAndSendsWhatWasShown() {
    plan("production");
    starter.answer(
        "POST /api/v1/runs",
        202,
        new StartAnswer(ShownRun.ID, false, ShownRun.LINKS, List.of("node-reboot by ben")));
    CommandRun off = starter.run("start", "node-replace", "--mode", "execute");
    assertThat(off.code).isEqualTo(2);
    assertThat(starter.requests).isEmpty();
    CommandRun run =
        starter.runTyping("prod-a", "start", "node-replace", "-p", "node=n1", "--mode", "execute");
    assertThat(run.code).isZero();
    assertThat(run.out).contains("Started " + ShownRun.ID, "node-reboot by ben");
    assertThat(run.out)
        .containsSubsequence(
            "Environment: production, cluster prod-a",
            "Evict [kubernetes.drain-node, disruptive]",
            "Asks first: Drain n1?",
            "No undo: they run elsewhere");
    assertThat(starter.bodies("POST").getLast())
        .contains(
            "\"target\":\"prod-a\"",
            "\"mode\":\"execute\"",
            "\"node\":\"n1\"",
            "\"definition\":\"sha256:abc\"");
  }
}
