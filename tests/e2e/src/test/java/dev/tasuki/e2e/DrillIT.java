package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.incidents.drill.DrillProgress;
import dev.tasuki.incidents.drill.DrillScore;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A drill from its file to its score and report, on real parts, as users type it. */
@OnlyInLongSuite
@Tag(LongSuite.INCIDENTS)
final class DrillIT {
  @TempDir Path folder;

  @Test
  void aDrillIsHiddenOutlivesRestartsStaysOnItsTargetAndIsPutBack() throws IOException {
    try (Sandbox sandbox =
        Sandbox.prepare(SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("sandbox")))) {
      prepare(sandbox);
      Cli organiser = new Cli(sandbox, "taro");
      Cli responder = new Cli(sandbox, "hanako");
      String node = sandbox.kubernetes().nodes().getFirst().at("/metadata/name").asText();
      String scenario = scenario(sandbox.clusterName(), "drill-cordon", node);

      assertThat(responder.say("drill", "start", scenario)).contains("only organisers");
      assertThat(organiser.say("drill", "start", scenario)).contains("Drill node-lost");
      DrillProgress playing =
          await(sandbox, drill -> drill.played() == 4 && cordoned(sandbox, node));
      String incident = playing.incident();
      assertThat(organiser.say("drill", "start", scenario)).contains("is still in progress");
      assertThat(responder.say("runs") + responder.say("show", playing.faults().getFirst()))
          .doesNotContain("Take a node out");
      assertThat(responder.say("incident", "summary", incident))
          .startsWith("TRAINING")
          .contains("ひまわり", "A release went out", "Are payments failing?")
          .doesNotContain("taro", "drill-cordon");

      awaitPosted(
          sandbox,
          incident,
          "tasuki drill abort ひまわり",
          "A release went out",
          "Are payments failing?");

      sandbox.killStarter();
      sandbox.killWorker();
      sandbox.startApplications();
      for (String line :
          List.of(
              "acknowledge %s",
              "severity %s sev2 決済に影響",
              "status-update %s 調査中です",
              "status-update %s 復旧しました --customer",
              "field %s cause ノードが cordon されていた",
              "phase %s resolved")) {
        assertThat(responder.say(("incident " + line.formatted(incident)).split(" ", -1)))
            .as(line)
            .doesNotContain("tasuki: ");
      }
      DrillProgress over = await(sandbox, DrillProgress::over);
      assertThat(Text.inEnglish(over.leftTexts())).isEmpty();
      assertThat(cordoned(sandbox, node)).isFalse();
      assertThat(over.score().orElseThrow().items())
          .contains(new DrillScore.Item("severity", 10, 10), new DrillScore.Item("news", 15, 15));

      awaitPosted(
          sandbox, incident, "The drill is over", "Score: ", "Judging the severity: 10 of 10");

      assertThat(responder.say("incident", "report", incident))
          .contains("| **3. Cause** | ノードが cordon されていた", "hanako set the severity to SEV2");
      Path pdf = folder.resolve("report.pdf");
      assertThat(
              responder.say(
                  "incident", "report", incident, "--language", "ja", "--pdf", pdf.toString()))
          .startsWith("Written");
      assertThat(Files.readString(pdf, StandardCharsets.ISO_8859_1)).startsWith("%PDF-");
      assertThat(
              responder.say("incident", "metrics", "--from", "2000-01-01", "--until", "2200-01-01"))
          .contains("Incidents: 0; drills (excluded from the other metrics): 1");

      staysOnItsTarget(sandbox, organiser, responder, node);
      plantsLogs(sandbox, organiser, responder);
    }
  }

  /** The starter refuses what a scenario names, and the worker what only a runbook does. */
  private void staysOnItsTarget(Sandbox sandbox, Cli organiser, Cli responder, String node)
      throws IOException {
    assertThat(
            organiser.say(
                "drill", "start", scenario(sandbox.neighbourName(), "drill-cordon", node)))
        .contains("not marked for drills");
    assertThat(
            organiser.say("drill", "start", scenario(sandbox.clusterName(), "drill-astray", node)))
        .contains("Drill node-lost");
    String run = await(sandbox, drill -> !drill.over() && drill.played() == 4).faults().getFirst();
    assertThat(
            Await.until(
                Duration.ofMinutes(2),
                () ->
                    sandbox
                        .api()
                        .run(run, sandbox.person("taro"))
                        .view()
                        .progress()
                        .wrong()
                        .contains("not marked for drills")))
        .isTrue();
    assertThat(cordoned(sandbox, node)).isFalse();

    assertThat(responder.say("drill", "abort", "asagao")).contains("no drill in progress");
    assertThat(responder.say("drill", "abort", "ひまわり")).contains("will be rolled back");
    var _ = await(sandbox, DrillProgress::over);
    assertThat(organiser.say("drill", "show")).contains("aborted by hanako", "Last time: ");
  }

  /** The second organiser approves; the abort word is said in the incident. */
  private void plantsLogs(Sandbox sandbox, Cli organiser, Cli responder) throws IOException {
    String group = "{\"logGroupName\":\"audit\"}";
    var _ = sandbox.aws().call("logs:CreateLogGroup", group);
    Path scenario =
        Files.writeString(
            folder.resolve("logs.yaml"),
            """
            drill: leak
            target: %s
            abort-word: asagao
            injects:
              - { at: 0s, logs: { group: audit, stream: night, lines: [all is calm, root logged in] } }
              - { at: 1s, alert: { title: Odd login } }
              - { at: 2s, absent: jiro }
            """
                .formatted(sandbox.clusterName()));
    assertThat(organiser.say("drill", "start", scenario.toString())).contains("Drill leak");
    DrillProgress playing =
        await(sandbox, drill -> drill.scenario().equals("leak") && drill.played() == 3);
    String run = playing.faults().getFirst();
    assertThat(
            Await.until(
                Duration.ofMinutes(2),
                () ->
                    !sandbox
                        .api()
                        .run(run, sandbox.person("jiro"))
                        .view()
                        .open()
                        .approvals()
                        .isEmpty()))
        .isTrue();
    String digest =
        sandbox
            .api()
            .run(run, sandbox.person("jiro"))
            .view()
            .open()
            .approvals()
            .getFirst()
            .digest();
    assertThat(
            new Cli(sandbox, "jiro")
                .say("approve", run, "--digest", digest, "--confirm", "prod", "--reason", "drill"))
        .doesNotContain("tasuki: ");
    assertThat(
            Await.until(
                Duration.ofMinutes(2),
                () ->
                    sandbox
                        .aws()
                        .call("logs:FilterLogEvents", group)
                        .toString()
                        .contains("root logged in")))
        .isTrue();

    triages(sandbox, responder, playing.incident());
    refusesTheAbsent(sandbox, responder, playing.incident());

    assertThat(responder.say("incident", "fact", playing.incident(), "asagao"))
        .doesNotContain("tasuki: ");
    DrillProgress over = await(sandbox, DrillProgress::over);
    assertThat(over.ending())
        .contains(new DrillProgress.Ending(DrillProgress.Why.ABORTED, Text.literal("hanako")));
    assertThat(Text.inEnglish(over.leftTexts())).isEmpty();
    assertThat(sandbox.aws().call("logs:DescribeLogStreams", group).path("logStreams")).isEmpty();
  }

  /** The node is diagnosed once, though two triages find it; one runbook lacks its parameter. */
  private static void triages(Sandbox sandbox, Cli responder, String incident) {
    String node = sandbox.kubernetes().nodes().getLast().at("/metadata/name").asText();
    sandbox.kubernetes().nodeReady(node, false);
    for (int triages = 1; triages <= 2; triages++) {
      var _ =
          start(
              sandbox,
              responder,
              incident,
              "incident-initial-response",
              "summary=the Lambda function is throttled");
      long wanted = triages;
      var _ =
          awaitIncident(
              sandbox,
              incident,
              view ->
                  view.runs().stream().noneMatch(IncidentRun::open)
                      && view.log().stream()
                              .filter(it ->
                                  it.text().contains("lambda-failure-recover (start it with name)"))
                              .count()
                          == wanted);
    }
    IncidentView view =
        awaitIncident(
            sandbox,
            incident,
            it ->
                it.runs().stream()
                    .anyMatch(run -> run.runbook().equals("node-replace") && !run.open()));
    assertThat(view.runs())
        .filteredOn(run -> run.runbook().equals("node-replace"))
        .singleElement()
        .satisfies(run ->
            assertThat(run.mode() + " " + run.nowText().english()).contains("diagnose done", node));
    sandbox.kubernetes().nodeReady(node, true);
  }

  /** Jiro has just approved the fault, which is no run of the incident. */
  private static void refusesTheAbsent(Sandbox sandbox, Cli responder, String incident) {
    Cli absent = new Cli(sandbox, "jiro");
    assertThat(absent.say("incident", "acknowledge", incident)).contains("absent in this drill");
    String run =
        start(
            sandbox,
            responder,
            incident,
            "drill-log-lines",
            "group=audit",
            "stream=own",
            "lines=x");
    IncidentRun.Asked gate =
        awaitIncident(sandbox, incident, view -> !view.runs().getLast().waits().isEmpty())
            .runs()
            .getLast()
            .waits()
            .getFirst();
    awaitPosted(sandbox, incident, "Approval needed");
    assertThat(sandbox.api().run(run, sandbox.person("hanako")).view().start().drill()).isTrue();
    assertThat(
            absent.say(
                "approve", run, "--digest", gate.digest(), "--confirm", "prod", "--reason", "r"))
        .contains("absent in this drill");
    assertThat(responder.say("incident", "status-update", incident, "Jiro is away"))
        .doesNotContain("tasuki: ");
  }

  /** Waits until the incident's channel has these texts; each of its messages has to be marked. */
  private static void awaitPosted(Sandbox sandbox, String incident, String... texts) {
    String channel = awaitIncident(sandbox, incident, view -> !view.channel().isEmpty()).channel();
    Supplier<List<String>> posted =
        () -> sandbox.slack().fake().messages(channel).stream().map(ChannelMessage::text).toList();
    var _ =
        Await.until(
            Duration.ofMinutes(2),
            () -> Stream.of(texts).allMatch(posted.get().toString()::contains));
    assertThat(posted.get().toString()).contains(texts);
    assertThat(posted.get()).allMatch(text -> text.contains("TRAINING"));
  }

  /** Gives the id of the run. */
  private static String start(
      Sandbox sandbox, Cli person, String incident, String runbook, String... parameters) {
    List<String> line =
        new ArrayList<>(
            List.of("start", runbook, "--mode", "execute", "--incident", incident, "--yes"));
    line.addAll(List.of("--reason", "drill", "--target"));
    line.add(runbook.startsWith("incident-") ? sandbox.clusterName() : "prod");
    Stream.of(parameters).forEach(parameter -> line.addAll(List.of("-p", parameter)));
    String said = person.say(line.toArray(String[]::new));
    Matcher id = Pattern.compile(runbook + ":[-a-z]+:\\w+").matcher(said);
    assertThat(id.find()).as(said).isTrue();
    return id.group();
  }

  private static IncidentView awaitIncident(
      Sandbox sandbox, String incident, Predicate<IncidentView> wanted) {
    return await(sandbox, "/api/v1/incidents/" + incident, IncidentView.class, wanted);
  }

  private void prepare(Sandbox sandbox) throws IOException {
    Path runbooks = OwnRunbook.runbooksIn(folder, sandbox);
    String cordon =
        Files.readString(TestingTasuki.home().resolve("docs/examples/drills/drill-cordon.yaml"));
    Files.writeString(runbooks.resolve("drill-cordon.yaml"), cordon);
    Files.writeString(
        runbooks.resolve("drill-astray.yaml"),
        cordon
            .replace("drill-cordon", "drill-astray")
            .replace(
                "  - id: aside\n",
                "  - id: aside\n    target: %s\n".formatted(sandbox.neighbourName())));
    String cluster = sandbox.clusterName() + ": { environment: ";
    sandbox.configure(yaml ->
        yaml.replace(cluster + "production", cluster + "test, drills: true")
                .replace("  groups:\n", "  groups:\n    \"@drill-organisers\": [taro, jiro]\n")
                .replace("shipped: [node-replace]", "shipped: [nodes, incident, batch]")
                .replace("production, account: prod,", "production,")
                .replace(
                    "    environment: production\n", "    environment: test\n    drills: true\n")
                .replace("approvers: [", "approvers: [\"@drill-organisers\", ")
            + "drills: { organisers: \"@drill-organisers\" }\n");
    sandbox.startApplications();
  }

  private String scenario(String target, String runbook, String node) throws IOException {
    String text =
        """
        drill: node-lost
        target: %s
        abort-word: ひまわり
        injects:
          - { at: 0s, fault: { runbook: %s, with: { node: %s } } }
          - { at: 1s, alert: { title: 決済の Pod が Pending, severity: sev3 } }
          - { at: 2s, sign: A release went out }
          - { at: 3s, press: Are payments failing? }
        expect: { severity: sev2 }
        """
            .formatted(target, runbook, node);
    return Files.writeString(folder.resolve(target + runbook + ".yaml"), text).toString();
  }

  private static boolean cordoned(Sandbox sandbox, String node) {
    return sandbox.kubernetes().node(node).orElseThrow().at("/spec/unschedulable").asBoolean();
  }

  private static DrillProgress await(Sandbox sandbox, Predicate<DrillProgress> wanted) {
    return await(sandbox, "/api/v1/drills", DrillProgress[].class, all -> wanted.test(all[0]))[0];
  }

  private static <T> T await(Sandbox sandbox, String path, Class<T> type, Predicate<T> wanted) {
    List<String> seen = new ArrayList<>();
    boolean came =
        Await.until(
            Duration.ofMinutes(3),
            () -> {
              StarterApi.Answer answer = sandbox.api().get(path, sandbox.person("taro"));
              seen.add(answer.body());
              return answer.status() == 200 && wanted.test(Json.read(answer.body(), type));
            });
    assertThat(came).as(seen.getLast()).isTrue();
    return Json.read(seen.getLast(), type);
  }
}
