package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.fake.Moment;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.testing.SampleAlert;
import dev.tasuki.values.json.Json;
import io.temporal.client.WorkflowStub;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * What users are told of runs that stand still, were ended or were lost, with encrypted histories.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class CausesIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @AutoClose private final HttpClient http = HttpClient.newHttpClient();
  private final List<String> pings = new CopyOnWriteArrayList<>();

  @AutoClose
  private final LoopbackHttp monitor =
      LoopbackHttp.start(
          0,
          request -> {
            pings.add(request.path());
            return Optional.of(LoopbackHttp.Response.json(200, Map.of()));
          });

  @AutoClose private Sandbox sandbox;
  @AutoClose private Frontend temporal;
  private String terminated = "";

  @BeforeAll
  void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    sandbox =
        TestingTasuki.prepareWithOwnTemporal(
            SandboxOptions.quiet(TestingTasuki.home(), folder).withNodes(20));
    temporal = new Frontend(sandbox);
    Path ping =
        Files.writeString(
            folder.resolve("ping"),
            monitor.url() + "/ping/secret-path",
            StandardOpenOption.CREATE_NEW);
    Files.setPosixFilePermissions(ping, PosixFilePermissions.fromString("rw-------"));
    sandbox.configure(yaml ->
        yaml.replace(
            "start: execute }",
            "start: execute, heartbeat: { within: 5s, ping: \"file:%s\" } }".formatted(ping)));
    sandbox.startApplications();
  }

  @Test
  @Order(1)
  void theJournalSettlesAChangeThatWasUnderWayAtATermination() {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    terminated = recovery.alert();
    WorkflowStub workflow = temporal.client().newUntypedWorkflowStub(terminated);
    // Connects beforehand: the held request has only seconds.
    var _ = workflow.describe();
    try (Barrier cordon = recovery.holdCordon(Moment.AFTER_EFFECT)) {
      recovery.approve(terminated);
      cordon.awaitReached(PATIENCE);
      workflow.terminate("by \u001b[2Jhand");
    }

    eventually(() -> api("runs/" + terminated), "(outcome): kubernetes.cordon: changed");
    RunView view = recovery.page(terminated).view();
    assertThat(view.state()).isEqualTo(RunState.TERMINATED);
    assertThat(view.progress().now())
        .contains("Terminated in Temporal", "hand")
        .doesNotContain("\u001b");
    assertThat(view.progress().wrong())
        .contains("Left changed, and not undone: cordon")
        .doesNotContain("Not known");
    assertThat(view.changes().getFirst().approvedBy()).containsExactly(DemoPerson.HANAKO);
    eventually(() -> api("runs?state=terminated"), terminated);
  }

  @Test
  @Order(2)
  void aJournalThatIsAwayIsNamedByShowHealthAndMetrics() throws IOException {
    Path journal = sandbox.folder().resolve("journal");
    Path away = Files.move(journal, journal.resolveSibling("unmounted"));
    try {
      String run = noSuchNode("first").alert();

      eventually(() -> api("runs/" + run), "TSK520", "journal", "does not exist");
      eventually(() -> worker("/health/ready"), "the journal cannot be written");
      eventually(() -> api("runs"), "TSK520");
      Map<String, Object> request =
          Map.of(
              "runbook",
              "node-replace",
              "mode",
              "diagnose",
              "target",
              sandbox.clusterName(),
              "parameters",
              Map.of("node", "second"));
      String answer =
          sandbox
              .api()
              .post("/api/v1/runs", sandbox.person(DemoPerson.TARO), Json.write(request))
              .body();
      assertThat(answer).contains("\"warning\"");
      StartAnswer started = Json.read(answer, StartAnswer.class);
      temporal.client().newUntypedWorkflowStub(started.id()).terminate("only its start matters");
      assertThat(started.warning().orElseThrow()).contains("TSK520");
      assertThat(worker("/metrics")).contains(problems("journal", 1), problems("keys.history", 0));

      assertThat(api("runs/" + terminated))
          .contains("Not known whether it happened", "The journal may know more");

      temporal.client().newUntypedWorkflowStub(run).terminate("before its first step");
      assertThat(api("runs/" + run)).contains("\"state\":\"terminated\"", "\"changes\":[]");
    } finally {
      Files.move(away, journal);
    }
    eventually(() -> worker("/metrics"), problems("journal", 0));
  }

  @Test
  @Order(3)
  void aMissingHeartbeatIsToldAndOneThatArrivesPingsTheOutsideMonitor() {
    Supplier<String> health =
        () -> management(sandbox.ports().starterManagement(), "/health/ready");
    // Every integration of the sandbox expects it, and only this one gets it.
    String overdue = "alerts.main.heartbeat: the heartbeat";
    eventually(health, overdue, "Watchdog", "has not arrived for 5s");
    eventually(() -> sandbox.slack().fake().messages().toString(), "has not arrived for 5s");
    assertThat(pings).isEmpty();

    Supplier<StarterApi.Answer> heartbeat =
        () ->
            sandbox.sendAlert(
                SampleAlert.of(
                    "Watchdog",
                    sandbox.clusterName(),
                    "",
                    "firing",
                    Instant.now(),
                    new TreeMap<>()));

    assertThat(heartbeat.get().body()).isEqualTo("{\"runs\":[]}");
    eventually(pings::toString, "/ping/secret-path");
    // It comes again and again, as a real one does: one alone is overdue before the next checkup.
    assertThat(
            Await.until(
                PATIENCE,
                () -> heartbeat.get().body().contains("runs") && !health.get().contains(overdue)))
        .isTrue();
  }

  @Test
  @Order(4)
  void afterARestoreADenialStaysAndALostRunIsNamedWithItsChange() throws Exception {
    sandbox.startAsProcess(Application.WORKER, Application.STARTER);
    Recovery denied = Recovery.ofSomeNode(sandbox);
    String setBack = denied.alert();
    OpenApproval asked = denied.awaitApprovalRequest(setBack).open().approvals().getFirst();
    TemporalDatabase database = new TemporalDatabase(sandbox);
    database.backUp();
    Recovery.done(
        sandbox
            .api()
            .decide(
                setBack,
                sandbox.person(DemoPerson.TARO),
                DecisionRequest.on(asked, Verdict.DENY, "the wrong node")));
    var _ = denied.awaitEnd(setBack);
    Recovery cordoned = Recovery.ofSomeNode(sandbox);
    String lost = cordoned.beginBlocked();

    sandbox.killWorker();
    sandbox.killStarter();
    sandbox.killTemporal();
    database.restore();
    sandbox.configure(yaml ->
        yaml.replace(
            "worker: { ",
            "worker: { restored-at: " + Instant.now().truncatedTo(ChronoUnit.SECONDS) + ", "));
    sandbox.startTemporal();
    sandbox.startApplications();

    eventually(
        () -> api("runs/" + lost),
        "Temporal has lost the run",
        "kubernetes.cordon",
        cordoned.node());
    eventually(() -> api("runs/" + setBack), "\"state\":\"denied\"", "the wrong node");
    eventually(
        () -> sandbox.slack().fake().messages().toString(), "Temporal has lost the run " + lost);
    eventually(
        () -> management(sandbox.ports().starterManagement(), "/health/ready"),
        "temporal.restore",
        lost);
    denied.assertUntouched();
    sandbox.allowEvictions();
  }

  @Test
  @Order(5)
  void anEndedRunNeedsNoWorkerAndAWorkerWithoutTheKeyIsNotCalledMissing() throws IOException {
    sandbox.startAsProcess(Application.WORKER);
    Recovery nobody = noSuchNode("second");
    String ended = nobody.alert();
    RunView byWorker = nobody.awaitEnd(ended);
    String waiting = Recovery.ofSomeNode(sandbox).alert();
    nobody.awaitApprovalRequest(waiting);

    sandbox.killWorker();
    RunView replayed = nobody.page(ended).view();
    assertThat(replayed)
        .usingRecursiveComparison()
        .ignoringFields("progress.notes")
        .isEqualTo(byWorker);

    HistoryLines.use(sandbox, Instant.EPOCH, "history-2");
    sandbox.startWorker();
    eventually(() -> api("runs/" + waiting), "TSK506", "history key");
    eventually(() -> worker("/health/ready"), "history-1", "which this process lacks");
    assertThat(worker("/metrics")).doesNotContain(problems("keys.history", 0));
  }

  private Recovery noSuchNode(String name) {
    return new Recovery(sandbox, name, "i-0", List.of(), Instant.now());
  }

  private static String problems(String part, int number) {
    return "tasuki_health_problems{part=\"%s\"} %d.0".formatted(part, number);
  }

  private static void eventually(Supplier<String> answer, String... texts) {
    String[] last = {""};
    var _ =
        Await.until(
            PATIENCE,
            () -> {
              last[0] = answer.get();
              return List.of(texts).stream().allMatch(last[0]::contains);
            });
    assertThat(last[0]).contains(texts);
  }

  private String api(String path) {
    return sandbox.api().get("/api/v1/" + path, sandbox.person(DemoPerson.HANAKO)).body();
  }

  private String worker(String path) {
    return management(sandbox.ports().workerManagement(), path);
  }

  private String management(int port, String path) {
    URI uri = URI.create("http://127.0.0.1:" + port + path);
    return http.sendAsync(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
        .join()
        .body();
  }
}
