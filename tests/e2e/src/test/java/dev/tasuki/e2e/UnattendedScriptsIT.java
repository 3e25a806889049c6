package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.harness.ssh.SshHost;
import dev.tasuki.harness.ssh.SshHosts;
import dev.tasuki.protocol.api.StandingView;
import dev.tasuki.protocol.standing.StandingJudge;
import dev.tasuki.runs.signed.Rerun;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.slack.run.RunButtons;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ResourceText;
import dev.tasuki.workflows.standing.StandingWorkflow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Scripts run over real OpenSSH under standing approvals, with a journal and history proofs. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(LongSuite.SCRIPTS)
final class UnattendedScriptsIT {
  private static final String ON_ALERT =
      """
      { source: any, when: 'alert.name.startsWith("Disk")', target: prod-a, with: { folder: "${alert.labels.folder}" }, start: execute }\
      """;

  @TempDir private static Path folder;
  @AutoClose private static SshHosts hosts;
  @AutoClose private static Sandbox sandbox;
  private static SshHost web;
  private static Path runbooks;

  private StandingApi standing;
  private Recovery runs;
  private SeenInSlack slack;

  @BeforeEach
  void connect() {
    standing = new StandingApi(sandbox);
    runs = Recovery.watching(sandbox);
    slack = new SeenInSlack(sandbox);
  }

  @BeforeAll
  static void start() throws IOException {
    assumeTrue(SshHosts.isPossible(), "test hosts need root on Debian");
    hosts = new SshHosts(folder.resolve("hosts"));
    web = hosts.start("web");
    sandbox = TestingTasuki.prepare(folder.resolve("sandbox"));
    runbooks = OwnRunbook.runbooksIn(folder, sandbox);
    write("clean-up", ON_ALERT);
    sandbox.configure(yaml ->
        yaml.replace(
                "\n  may:\n",
                """

                  standing: [{ runbooks: [clean-up, nightly], targets: [prod-a] }]
                  may:
                    - { verbs: [execute], who: ["schedule:nightly"] }
                """)
            + """
            storms: { runs-per-hour: 100, loop-after: 20 }
            runners:
              web:
                ssh: { hosts: ["%s"], known-hosts: "%s" }
                identities: { deploy: { user: deploy, key: "file:%s" } }
                runbooks: [clean-up, nightly]
                targets: [prod-a]
            """
                .formatted(web.address(), hosts.knownHosts(), hosts.key("deploy")));
    sandbox.startApplications();
  }

  private static void write(String id, String trigger) throws IOException {
    Files.writeString(
        runbooks.resolve(id + ".yaml"),
        ResourceText.of(UnattendedScriptsIT.class, "clean-up.yaml")
            .replace("clean-up", id)
            .replace("TRIGGER", trigger)
            .replace("HOST", Json.write(web.address())));
  }

  private String granted(String folders, int perDay) {
    return standing.granted(
        Map.of(
            "from",
            "clean-up",
            "target",
            "prod-a",
            "integration",
            "main",
            "alerts",
            "DiskFull",
            "parameters",
            Map.of("folder", folders),
            "usesPerDay",
            perDay));
  }

  private static String alert(String name, String label) {
    return sandbox
        .sendAlert(
            """
            { "version": "4", "status": "firing", "alerts": [{
                "status": "firing", "startsAt": "%s", "fingerprint": "%s", "annotations": {},
                "labels": { "alertname": "%s", "cluster": "prod-a", "folder": "%s" } }] }
            """
                .formatted(Instant.now(), Rerun.key(name + label), name, label))
        .runs()
        .getFirst();
  }

  private RunView atRest(String run) {
    return runs.await(
        run,
        "ends or needs somebody",
        it ->
            it.state().ended() || !it.open().approvals().isEmpty() || !it.open().held().isEmpty());
  }

  @Test
  void concurrentRunsShareTheCountAndEveryOtherRunSaysWhichBoundItMet() {
    String id = granted("a,b,c", 2);

    assertThat(standing.whyAsked(alert("DiskFull", "etc")))
        .contains("The value of folder is \"etc\"");
    String otherAlert = alert("DiskSlow", "a");
    assertThat(standing.whyAsked(otherAlert)).contains("\"DiskSlow\"");
    runs.abort(otherAlert);
    String byHand = ManualStart.execute(sandbox, "clean-up", Map.of("folder", "b"), "now");
    assertThat(standing.whyAsked(byHand)).isEmpty();
    runs.abort(byHand);
    List<String> three =
        Stream.of("a", "b", "c").parallel().map(it -> alert("DiskFull", it)).toList();
    List<RunView> done =
        three.stream().map(this::atRest).filter(it -> it.state() == RunState.DONE).toList();

    assertThat(done)
        .flatMap(RunView::changes)
        .flatMap(RunChange::approvedBy)
        .containsExactly("hanako", "hanako");
    assertThat(three)
        .filteredOn(run -> !atRest(run).state().ended())
        .map(standing::whyAsked)
        .singleElement()
        .asString()
        .contains("limit of 2 runs");
    assertThat(web.run("cat /srv/[abc] /srv/etc 2>/dev/null; true").ofSuccess().lines())
        .containsExactly("cleaned", "cleaned");
    assertThat(slack.message(id, done.getFirst().id()).toString())
        .contains(RunButtons.STOP, RunButtons.REVOKE_STANDING);
    assertThat(
            Cli.run(
                    List.of(
                        "audit",
                        "--config",
                        sandbox.configuration().toString(),
                        "--run",
                        done.getFirst().id()))
                .text())
        .contains(id, "granted by hanako");
    standing.revoke(id);
  }

  @Test
  void aFailureSuspendsItButNotItsRollbackAndANewGrantResumesIt() {
    String id = granted("fails,next,later", 5);
    web.write("/srv/fails.broken", "");
    RunView failed = atRest(alert("DiskFull", "fails"));

    assertThat(standing.whyAsked(alert("DiskFull", "next"))).contains("suspended", failed.id());
    slack.message(id, "suspended");
    Recovery.done(
        runs.order(failed.id(), DemoPerson.HANAKO, failed.open().held().getFirst(), WayOn.UNDO));
    runs.awaitEnd(failed.id());
    assertThat(web.read("/srv/fails")).isEqualTo("cleaned\nundone\n");

    standing.grant(id);
    assertThat(atRest(alert("DiskFull", "later")).state()).isEqualTo(RunState.DONE);
    standing.revoke(id);
  }

  @Test
  void aResetOfTheRegistrySuspendsEveryApprovalAndBringsNoRevokedOneBack() {
    String kept = granted("kept", 1);
    String revoked = granted("revoked", 1);
    try (Frontend temporal = new Frontend(sandbox)) {
      long last = temporal.history(StandingWorkflow.TYPE).getLast().getEventId();
      standing.revoke(revoked);
      assertThat(standing.whyAsked(alert("DiskFull", "revoked"))).isNotEmpty();
      long task =
          temporal.history(StandingWorkflow.TYPE).stream()
              .filter(it -> it.getEventId() > last && it.hasWorkflowTaskCompletedEventAttributes())
              .findFirst()
              .orElseThrow()
              .getEventId();
      temporal
          .said(
              "workflow",
              "reset",
              "--workflow-id",
              StandingWorkflow.TYPE,
              "--event-id",
              Long.toString(task),
              "--reapply-exclude",
              "All",
              "--reason",
              "a test")
          .ofSuccess();
    }

    assertThat(standing.whyAsked(alert("DiskFull", "kept")))
        .contains("restored, reset or failed over");
    assertThat(standing.show(revoked).state()).isEqualTo(StandingJudge.State.REVOKED);
    standing.grant(kept);
    standing.revoke(kept);
  }

  @Test
  void itsApproversAreRemindedBeforeItExpires() {
    String id =
        standing.granted(
            Map.of(
                "from",
                "clean-up",
                "target",
                "prod-a",
                "integration",
                "main",
                "alerts",
                "DiskOld",
                "until",
                Instant.now().plusSeconds(45)));

    assertThat(slack.message(id, "To renew it").toString())
        .contains(sandbox.person(DemoPerson.HANAKO).slackUser());
  }

  @Test
  void checkListsAStandingApprovalThatTheNextVersionOutdates() throws IOException {
    String id = granted("renewed", 1);
    List<String> check = List.of("check", "--config", sandbox.configuration().toString());
    Path file = runbooks.resolve("clean-up.yaml");
    String granted = Files.readString(file);
    assertThat(Cli.run(check).text()).doesNotContain(id);

    Files.writeString(file, granted.replace("echo cleaned", "echo edited"));
    String listed = Cli.run(check).text();
    Files.writeString(file, granted);

    assertThat(listed).contains("tasuki standing request " + id);
  }

  @Test
  void aSecretIsRefusedInAStartAndARetryAndIsRecordedNowhere() throws Exception {
    Cli taro = new Cli(sandbox, DemoPerson.TARO);
    String given = "folder=postgres://shop:s3cr3t-4711@db/shop";
    String run = alert("DiskFull", "leak");
    var _ = atRest(run);

    assertThat(
            List.of(
                taro.say("start", "clean-up", "--target", "prod-a", "-p", given),
                taro.say("retry", run, "clean", "--input", given, "--reason", "again")))
        .allSatisfy(
            said -> assertThat(said).contains("the password of a URL").doesNotContain("s3cr3t"));
    runs.abort(run);
    assertThat(SecretSearch.places(sandbox).values()).noneMatch(it -> it.contains("s3cr3t"));
  }

  /** A schedule fires once a minute at most, and the worker has to start twice more. */
  @OnlyInLongSuite
  @Test
  @Order(Integer.MAX_VALUE)
  void aScheduledScriptRunsOnceAcrossAKillAndAsksAfterAnEditOrARestore() throws IOException {
    sandbox.startAsProcess(Application.WORKER);
    Cli taro = new Cli(sandbox, DemoPerson.TARO);
    web.write("/srv/nightly.slow", "");
    write(
        "nightly",
        "{ source: schedule, cron: '* * * * *', zone: UTC, target: prod-a, start: execute }");
    taro.say("reload");
    String first = standing.nextRun("nightly", List.of());
    assertThat(standing.whyAsked(first)).isEmpty();
    String id = standing.granted(Map.of("from", "nightly", "target", "prod-a"));
    runs.abort(first);

    String second = standing.nextRun("nightly", List.of(first));
    runs.await(second, "starts its script", _ -> !web.read("/srv/nightly").isEmpty());
    Path file = runbooks.resolve("nightly.yaml");
    Files.writeString(file, Files.readString(file).replace("echo cleaned", "echo edited"));
    taro.say("reload");
    sandbox.killWorker();
    Files.delete(web.file("/srv/nightly.slow"));
    sandbox.startWorker();

    assertThat(atRest(second).state()).isEqualTo(RunState.DONE);
    assertThat(standing.whyAsked(standing.nextRun("nightly", List.of(first, second))))
        .contains("have changed");
    assertThat(web.read("/srv/nightly")).isEqualTo("cleaned\n");
    assertThat(standing.show(id).uses()).extracting(StandingView.Use::run).containsExactly(second);

    String renewed = standing.granted(Map.of("from", id));
    sandbox.endApplications();
    sandbox.configure(
        yaml -> yaml.replace("\nworker: {", "\nworker: { restored-at: \"" + Instant.now() + "\","));
    sandbox.startApplications();
    assertThat(standing.show(renewed).state()).isEqualTo(StandingJudge.State.SUSPENDED);
  }
}
