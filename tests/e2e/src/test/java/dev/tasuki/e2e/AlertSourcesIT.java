package dev.tasuki.e2e;

import static dev.tasuki.e2e.AlertSetup.FULL;
import static dev.tasuki.e2e.AlertSetup.LIMIT;
import static dev.tasuki.e2e.AlertSetup.SOURCES;
import static dev.tasuki.e2e.AlertSetup.STORMS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.AlertEntry;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.runbook.testing.RunbookTestAlert;
import dev.tasuki.runbook.trigger.AlertPlace;
import dev.tasuki.runbook.trigger.AlertSeverity;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.alert.SourcePost;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.sandbox.slack.FakeSlack;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All sources, storms and bad posts, on one sandbox. In full size in the long suite. */
@Tag(LongSuite.LOAD)
final class AlertSourcesIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir private static Path folder;
  @AutoClose private static Sandbox sandbox;
  @AutoClose private static RealSenders senders;

  private static AlertLoad load;
  private static Instant hour;

  @BeforeAll
  static void start() throws IOException {
    sandbox =
        TestingTasuki.prepare(
            SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("sandbox")).withNodes(1));
    senders = new RealSenders(sandbox);
    load = new AlertLoad(sandbox);
    hour = Instant.now().truncatedTo(ChronoUnit.HOURS);
    AlertSetup.write(sandbox, senders, folder);
    // Tests kill the starter, and measure its heap.
    sandbox.startAsProcess(Application.STARTER);
    sandbox.startWorker();
  }

  private static RunbookTestAlert alert(String source, String name, AlertSeverity severity) {
    return new RunbookTestAlert(
        source,
        new TreeMap<>(Map.of("alertname", name, "service", "shop")),
        new TreeMap<>(),
        severity,
        new AlertPlace("123456789012", "", "", List.of()),
        new TreeMap<>());
  }

  private static String body(String source, String name, AlertSeverity severity, int second) {
    return SourcePost.of(
            alert(source, name, severity), hour.plusSeconds(second), RealSenders.REGION)
        .body();
  }

  private static String body(String source, String name) {
    return body(source, name, AlertSeverity.LOW, 0);
  }

  private static List<AlertEntry> listed(String query) {
    return List.of(
        Json.read(
            sandbox
                .api()
                .get("/api/v1/alerts?limit=2000&" + query, sandbox.person("hanako"))
                .body(),
            AlertEntry[].class));
  }

  private static AlertEntry awaitListed(String query) {
    assertThat(Await.until(PATIENCE, () -> !listed(query).isEmpty()))
        .as(() -> query + " in " + listed("").stream().limit(5).toList())
        .isTrue();
    return listed(query).getFirst();
  }

  private static List<String> runsOf(String runbook) {
    return Stream.of(
            Json.read(
                sandbox.api().get("/api/v1/runs", sandbox.person("hanako")).body(),
                RunSummary[].class))
        .filter(run -> run.runbook().equals(runbook))
        .map(RunSummary::id)
        .toList();
  }

  private static void assertRuns(String runbook, int expected) {
    var _ = Await.until(PATIENCE, () -> runsOf(runbook).size() >= expected);
    assertThat(runsOf(runbook)).hasSize(expected);
  }

  private static boolean toldOfEnd(String run) {
    try (Frontend temporal = new Frontend(sandbox)) {
      return temporal
          .client()
          .streamHistory(run)
          .anyMatch(event ->
              event
                  .getWorkflowExecutionSignaledEventAttributes()
                  .getSignalName()
                  .equals("alertResolved"));
    }
  }

  @Test
  void eachSourceStartsItsRunbookAndTheCommandLineTellsOfIt() throws IOException {
    for (String source : SOURCES) {
      assertThat(sandbox.send(alert(source, source, AlertSeverity.HIGH)))
          .singleElement()
          .asString()
          .startsWith(source + ":prod-a:");
    }
    assertThat(new Cli(sandbox, "hanako").say("alerts", "--name", "guardduty"))
        .contains("started", "high", "guardduty:prod-a:")
        .doesNotContain("falco");
    Path file = Files.writeString(folder.resolve("post.json"), body("health", "health"));
    assertThat(
            Cli.run(
                    List.of(
                        "alerts",
                        "test",
                        file.toString(),
                        "--source",
                        "sqs",
                        "--config",
                        sandbox.configuration().toString()))
                .text())
        .contains(
            "health, trigger 1: would start on prod-a (diagnose)",
            "\"alert:queue\" may not execute");
  }

  @Test
  void aProposalHasAButtonThatStartsTheRunbookWithTheValuesOfTheAlert()
      throws InterruptedException {
    String looked = sandbox.send(alert("guardduty", "offer-shop", AlertSeverity.HIGH)).getFirst();
    FakeSlack slack = sandbox.slack().fake();
    DemoPerson hanako = sandbox.person("hanako");
    Supplier<Optional<ChannelMessage>> offer =
        () ->
            slack.messages().stream()
                .filter(message ->
                    Stream.of(looked, RunButtons.FIX)
                        .allMatch(Json.write(message.blocks())::contains))
                .findFirst();
    assertThat(Await.until(PATIENCE, () -> offer.get().isPresent())).isTrue();

    slack.waitLonger();
    slack.clickAs(hanako.slackUser(), offer.get().orElseThrow().ts(), RunButtons.FIX);
    assertThat(
            Await.until(
                PATIENCE,
                () ->
                    slack
                        .modal(hanako.slackUser())
                        .filter(view -> view.json().has("submit"))
                        .isPresent()))
        .as(() -> slack.modal(hanako.slackUser()) + " " + slack.ephemeral(hanako.slackUser()))
        .isTrue();
    slack.submit(hanako.slackUser(), "prod-a");

    assertRuns("offer", 2);
    RunView run =
        new Recovery(sandbox, "", "", List.of(), hour)
            .awaitEnd(
                runsOf("offer").stream()
                    .filter(id -> !id.equals(looked))
                    .findFirst()
                    .orElseThrow());
    assertThat(run.start())
        .extracting("mode", "requester.name", "parameters")
        .containsExactly(Mode.EXECUTE, "hanako", Map.of("app", "offer-shop"));
  }

  @Test
  void prometheusAndAlertmanagerStartOneRun() throws IOException {
    senders.whileFiring("alertmanagerReal", folder, () -> awaitListed("name=Real&outcome=joined"));
    assertThat(listed("name=Real&outcome=started"))
        .extracting(AlertEntry::count)
        .containsExactly(1L);
  }

  @Test
  void anAlarmBySnsAndSqsIsOneRunThatHearsOfItsEnd() {
    String alarm = body("cloudwatch", "cloudwatch-twice");
    String route = sandbox.starterUrl() + "/alerts/topic";
    senders.publish("foreign", "http", route, alarm);
    assertThat(awaitListed("integration=topic").messageText().english())
        .contains("not among the topics");
    senders.publish("alarms", "http", route, alarm);
    String run = awaitListed("integration=topic&outcome=started").what().run();
    senders.enqueue("no alert");
    awaitListed("integration=queue&outcome=unreadable");
    senders.publish("queued", "sqs", RealSenders.TOPIC.replace("sns", "sqs") + "alerts", alarm);
    assertThat(awaitListed("integration=queue&outcome=joined").what().run()).isEqualTo(run);
    assertThat(Await.until(PATIENCE, () -> senders.queued() == 1))
        .as("only what was taken is deleted")
        .isTrue();
    assertThat(Await.until(PATIENCE, () -> runsOf("cloudwatch").contains(run))).isTrue();

    for (int second : List.of(-60, 60)) {
      load.insist(
          "eventbridge",
          body("cloudwatch", "cloudwatch-twice", AlertSeverity.LOW, second)
              .replace("\"ALARM\"", "\"OK\""));
      assertThat(toldOfEnd(run))
          .as("the end of an earlier episode is not its own")
          .isEqualTo(second > 0);
    }
  }

  @Test
  void eventsOfFalcoAroundTheEndOfAWindowAreOneRun() {
    List<List<String>> runs =
        AlertLoad.send(
            "Falco",
            50,
            i ->
                load.insist("falco", body("falco", "falco-loop", AlertSeverity.LOW, i % 2 - 1))
                    .runs());
    assertThat(runs).containsOnly(runs.getFirst());
    assertThat(load.insist("falco", body("falco", "falco-loop", AlertSeverity.LOW, 1_800)).runs())
        .isNotEqualTo(runs.getFirst());
  }

  @Test
  void oneAlertPostedAThousandTimesWhileStarterAndTemporalAreKilledIsOneRun() {
    String alert = body("alertmanager", "killed");
    AtomicInteger answered = new AtomicInteger();
    List<List<String>> runs =
        AlertLoad.send(
            "kills",
            1_000,
            _ -> {
              List<String> ids = sandbox.sendAlert(alert).runs();
              if (answered.incrementAndGet() == 1) {
                sandbox.killStarter();
                sandbox.killTemporal();
                assertThat(answered).hasValueLessThan(1_000);
                sandbox.startTemporal();
                sandbox.startAsProcess(Application.STARTER);
              }
              return ids;
            });
    assertThat(runs).containsOnly(runs.getFirst());
    assertRuns("killed", 1);
  }

  @Test
  void aStormStartsBoundedRunsKeepsRoomForCriticalAlertsAndListsTheRest() {
    int alerts = FULL ? 10_000 : 500;
    List<StarterApi.Answer> answers =
        AlertLoad.send(
            "storm",
            alerts,
            i ->
                load.insist(
                    "eventbridge",
                    body("health", "storm" + i % STORMS + "-" + i % 500, AlertSeverity.LOW, i)));
    assertThat(answers)
        .allMatch(answer -> answer.status() == 202)
        .filteredOn(answer -> answer.body().contains("TSK336"))
        .hasSize(alerts - STORMS * LIMIT);
    assertThat(listed("name=storm").stream().mapToLong(AlertEntry::count).sum())
        .isGreaterThanOrEqualTo(alerts);
    System.out.println(
        "alert load, told to send again: "
            + listed("integration=eventbridge&outcome=deferred").stream()
                .mapToLong(AlertEntry::count)
                .sum());

    assertThat(
            IntStream.range(0, 3)
                .mapToObj(i -> body("guardduty", "storm0", AlertSeverity.CRITICAL, i))
                .map(critical -> load.insist("eventbridge", critical).body().contains("TSK336")))
        .as("held back: a fifth of the limit was kept, and the integration has a reserve of one")
        .containsExactly(false, false, true);
    IntStream.range(0, STORMS).forEach(i -> assertRuns("storm" + i, i == 0 ? LIMIT + 2 : LIMIT));
  }

  @Test
  void theMostSevereAlertsOfAPostGetTheRunsThoughTheyStandLast() {
    List<JsonNode> alerts =
        IntStream.range(0, 300)
            .mapToObj(i ->
                Json.read(
                        body(
                            "alertmanager",
                            "sorted",
                            i < 290 ? AlertSeverity.LOW : AlertSeverity.HIGH,
                            i),
                        JsonNode.class)
                    .at("/alerts/0"))
            .toList();
    assertThat(load.insist("main", Json.write(Map.of("alerts", alerts))).runs()).hasSize(LIMIT);
    assertThat(listed("name=sorted&outcome=started"))
        .extracting(entry -> entry.what().severity())
        .containsOnly("high");
  }

  @Test
  void repeatedAlertsJoinTheirRuns() throws IOException {
    List<String> alerts =
        IntStream.range(0, LIMIT).mapToObj(i -> body("alertmanager", "joins" + i)).toList();
    alerts.forEach(sandbox::sendAlert);
    for (String round : List.of("joins, warming up", "joins")) {
      assertThat(
              AlertLoad.send(
                  round,
                  FULL ? 10_000 : 100,
                  i -> load.post("main", alerts.get(i % LIMIT).getBytes(UTF_8)).body()))
          .allMatch(body -> body.contains("joined"));
    }
    if (FULL) {
      load.liveBytes();
    }
    assertRuns("joins", LIMIT);
  }

  @Test
  void badPostsStartNothingAndLeaveNothingInMemory() throws IOException {
    long now = Instant.now().getEpochSecond();
    BadPosts bad = new BadPosts(sandbox, senders, load);
    String once = body("grafana", "grafana-once");
    assertThat(
            Await.until(
                PATIENCE,
                () ->
                    bad.signed(once, sandbox.alertToken(), now).body().contains("grafana:prod-a")))
        .isTrue();
    assertThat(bad.signed(once, sandbox.alertToken(), now).body()).isEqualTo("{\"runs\":[]}");
    awaitListed("outcome=replayed");

    AlertLoad.send("bad posts, warming up", FULL ? 5_000 : 400, bad::refused);
    long before = load.liveBytes();
    AlertLoad.send("bad posts", FULL ? 100_000 : 1_000, i -> bad.refused(i + 5_000));
    assertThat(load.liveBytes() - before).isLessThan(3_000_000);
    assertThat(listed("name=grafana-bad")).isEmpty();
  }
}
