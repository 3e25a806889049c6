package dev.tasuki.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.hash.Hashing;
import dev.tasuki.api.AlertEntry;
import dev.tasuki.api.RunSummary;
import dev.tasuki.json.Json;
import dev.tasuki.record.Mode;
import dev.tasuki.run.RunView;
import dev.tasuki.runmessage.RunButtons;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.alert.SourcePost;
import dev.tasuki.sandbox.process.Await;
import dev.tasuki.sandbox.slack.ChannelMessage;
import dev.tasuki.sandbox.slack.SlackStandIn;
import dev.tasuki.trial.TrialAlert;
import dev.tasuki.trigger.AlertPlace;
import dev.tasuki.trigger.AlertSeverity;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** All sources, storms and bad posts, on one sandbox. In full size with {@code -Pkill-matrix}. */
@Timeout(900)
final class AlertSourcesIT {
  private static final boolean FULL = Boolean.getBoolean("tasuki.kill-matrix");
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final List<String> SOURCES =
      List.of(
          "alertmanager",
          "grafana",
          "cloudwatch",
          "guardduty",
          "health",
          "eventbridge",
          "falco",
          "datadog",
          "pagerduty");
  private static final int LIMIT = 4;
  private static final int STORMS = FULL ? 10 : 2;

  @TempDir private static Path folder;
  @AutoClose private static Sandbox sandbox;
  @AutoClose private static RealSenders senders;

  private static AlertLoad load;
  private static Instant hour;

  @BeforeAll
  static void start() throws IOException {
    sandbox =
        Sandbox.prepare(
            SandboxOptions.quiet(SharedSandbox.home(), folder.resolve("sandbox")).withNodes(1));
    senders = new RealSenders(sandbox);
    load = new AlertLoad(sandbox);
    hour = Instant.now().truncatedTo(ChronoUnit.HOURS);
    Path runbooks = Files.createDirectory(folder.resolve("runbooks"));
    Map<String, String> ids =
        new TreeMap<>(
            Map.of("joins", "alertmanager", "sorted", "alertmanager", "killed", "alertmanager"));
    SOURCES.forEach(source -> ids.put(source, source));
    IntStream.range(0, STORMS).forEach(i -> ids.put("storm" + i, "eventbridge"));
    for (var id : ids.entrySet()) {
      Files.writeString(
          runbooks.resolve(id.getKey() + ".yaml"), runbook(id.getKey(), id.getValue()));
    }
    Files.writeString(
        runbooks.resolve("offer.yaml"),
        runbook("offer", "guardduty")
                .replace("start: execute", "start: propose, with: { app: '${alert.name}' }")
                .replace("30m", "1s")
            + "parameters: { app: { type: name } }\n");
    String more =
        """

      alerts:
        topic: { source: sns, topics: ["%salarms"], endpoint: "%s", targets: [prod-a], start: execute }
        queue: { source: sqs, queue: "%s", account: prod, tokens: ["file:%s"], targets: [prod-a], start: execute }
        signed: { source: grafana, signing-secrets: ["file:%4$s"], targets: [prod-a] }
      """
            .formatted(
                RealSenders.TOPIC,
                senders.snsEndpoint(),
                senders.queue(),
                sandbox.folder().resolve("secrets/alert-token"));
    Files.writeString(
        sandbox.configuration(),
        Files.readString(sandbox.configuration())
                .replace("runbooks: []", "runbooks: [" + Json.write(runbooks.toString()) + "]")
                .replace("\nalerts:\n", more)
                .replace("\"alert:main\"", "\"alert:main\", \"alert:topic\"")
                .replace("source: eventbridge,", "source: eventbridge, critical-reserve: 1,")
                .replace(sandbox.aws().url(), "http://127.0.0.1:" + sandbox.ports().moto())
                .replaceAll(FULL ? "(?m)^(  prod-b|shipped):.*\n" : "(?m)^  prod-b:.*\n", "")
            + "storms: { runs-per-hour: %d }\n".formatted(LIMIT));
    sandbox.startApplications();
  }

  private static TrialAlert alert(String source, String name, AlertSeverity severity) {
    return new TrialAlert(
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

  /** Sends again after 503, as senders do. */
  private StarterApi.Answer insist(String integration, String body) {
    return Stream.generate(() -> load.post(integration, body.getBytes(UTF_8)))
        .limit(30)
        .filter(answer -> answer.status() != 503)
        .findFirst()
        .orElseThrow();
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
    WorkflowServiceStubs stubs =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder().setTarget(sandbox.temporalAddress()).build());
    try {
      return WorkflowClient.newInstance(stubs)
          .streamHistory(run)
          .anyMatch(
              event ->
                  event
                      .getWorkflowExecutionSignaledEventAttributes()
                      .getSignalName()
                      .equals("alertResolved"));
    } finally {
      stubs.shutdownNow();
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
    SlackStandIn slack = sandbox.slack().standIn();
    DemoPerson hanako = sandbox.person("hanako");
    Supplier<Optional<ChannelMessage>> offer =
        () ->
            slack.messages().stream()
                .filter(
                    message ->
                        Stream.of(looked, RunButtons.EXECUTE)
                            .allMatch(Json.write(message.blocks())::contains))
                .findFirst();
    assertThat(Await.until(PATIENCE, () -> offer.get().isPresent())).isTrue();

    slack.clickAs(hanako.slackUser(), offer.get().orElseThrow().ts(), RunButtons.EXECUTE);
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
    assertThat(run)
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
    assertThat(awaitListed("integration=topic").message()).contains("not among the topics");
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
      insist(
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
            i -> insist("falco", body("falco", "falco-loop", AlertSeverity.LOW, i % 2 - 1)).runs());
    assertThat(runs).containsOnly(runs.getFirst());
    assertThat(insist("falco", body("falco", "falco-loop", AlertSeverity.LOW, 1_800)).runs())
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
                sandbox.startStarter();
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
                insist(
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

    assertThat(insist("eventbridge", body("guardduty", "storm0", AlertSeverity.CRITICAL, 1)).runs())
        .hasSize(1);
    assertThat(insist("eventbridge", body("guardduty", "storm0", AlertSeverity.CRITICAL, 2)).body())
        .contains("TSK336");
    IntStream.range(0, STORMS).forEach(i -> assertRuns("storm" + i, i == 0 ? LIMIT + 1 : LIMIT));
  }

  @Test
  void theMostSevereAlertsOfAPostGetTheRunsThoughTheyStandLast() {
    List<JsonNode> alerts =
        IntStream.range(0, 300)
            .mapToObj(
                i ->
                    Json.read(
                            body(
                                "alertmanager",
                                "sorted",
                                i < 290 ? AlertSeverity.LOW : AlertSeverity.HIGH,
                                i),
                            JsonNode.class)
                        .at("/alerts/0"))
            .toList();
    assertThat(insist("main", Json.write(Map.of("alerts", alerts))).runs()).hasSize(LIMIT);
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

  private StarterApi.Answer signed(String body, String secret, long time) {
    return load.post(
        "signed",
        body.getBytes(UTF_8),
        "X-Grafana-Alerting-Timestamp",
        Long.toString(time),
        "X-Grafana-Alerting-Signature",
        Hashing.hmacSha256(secret.getBytes(UTF_8)).hashString(time + ":" + body, UTF_8).toString());
  }

  @Test
  void badPostsStartNothingAndLeaveNothingInMemory() throws IOException {
    long now = Instant.now().getEpochSecond();
    String once = body("grafana", "grafana-once");
    assertThat(
            Await.until(
                PATIENCE,
                () -> signed(once, sandbox.alertToken(), now).body().contains("grafana:prod-a")))
        .isTrue();
    assertThat(signed(once, sandbox.alertToken(), now).body()).isEqualTo("{\"runs\":[]}");
    awaitListed("outcome=replayed");

    AlertLoad.send("bad posts, warming up", FULL ? 5_000 : 400, this::refused);
    long before = load.liveBytes();
    AlertLoad.send("bad posts", FULL ? 100_000 : 1_000, i -> refused(i + 5_000));
    assertThat(load.liveBytes() - before).isLessThan(3_000_000);
    assertThat(listed("name=grafana-bad")).isEmpty();
  }

  /** Each is another post, so that whatever kept them would grow. Two in 200 are large. */
  private int refused(int i) {
    String good =
        """
      {"alerts":[{"status":"firing","startsAt":"%s","labels":{"alertname":"grafana-bad","cluster":"prod-a","l%d":"é"}}]}"""
            .formatted(hour, i);
    String sns =
        """
      {"Signature":"","SignatureVersion":"2","TopicArn":"%salarms","Timestamp":"%s","SigningCertURL":"%s/%d.pem"}"""
            .formatted(RealSenders.TOPIC, Instant.now(), senders.snsEndpoint(), i);
    long now = Instant.now().getEpochSecond();
    return switch (i % 200 < 2 ? 9 + i % 200 : i % 9) {
      case 0 -> expect(401, "no signature", signed(good, "wrong", now));
      case 1 -> expect(401, "signed time", signed(good, sandbox.alertToken(), now - 400));
      case 2 -> expect(401, "no integration", insist("unknown" + i, good));
      case 3 -> expect(401, "not the address", insist("topic", sns));
      case 4 -> expect(401, "not among", insist("topic", sns.replace("alarms", "t" + i)));
      case 5 -> expect(400, "cut off", insist("grafana", good.substring(0, good.length() - 1)));
      case 6 ->
          expect(
              400,
              "UTF-8",
              load.post(
                  "grafana",
                  good.getBytes(
                      i % 2 == 0 ? StandardCharsets.ISO_8859_1 : StandardCharsets.UTF_16)));
      case 7 -> expect(400, "deeply", insist("falco", "[".repeat(2_000)));
      case 8 -> expect(400, "not one JSON", insist("grafana", good + good));
      case 9 -> expect(413, "1 MiB", insist("falco", " ".repeat(1024 * 1024) + good));
      default ->
          expect(
              400,
              "10003 labels",
              insist(
                  "grafana",
                  good.replace(
                      "\"cluster\"",
                      IntStream.range(0, 10_000)
                              .mapToObj(n -> "\"" + i + "_" + n + "\":\"\",")
                              .collect(Collectors.joining())
                          + "\"cluster\"")));
    };
  }

  private static int expect(int status, String words, StarterApi.Answer answer) {
    assertThat(answer.status() + answer.body())
        .startsWith(Integer.toString(status))
        .contains(words);
    return status;
  }

  private static String runbook(String id, String source) {
    return """
    runbook: %s
    title: Watch
    category: node
    owner: "@sre-oncall"
    target: cluster
    triggers: [{ source: %s, when: 'alert.name.startsWith("%1$s")', target: "${alert.account}", start: execute }]
    steps: [{ wait: 30m }]
    """
        .formatted(id, source);
  }
}
