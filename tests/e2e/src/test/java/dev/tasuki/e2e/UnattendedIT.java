package dev.tasuki.e2e;

import static dev.tasuki.e2e.UnattendedSandbox.DEPLOYER;
import static dev.tasuki.e2e.UnattendedSandbox.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.e2e.console.Visitor;
import dev.tasuki.protocol.api.ReadinessReport;
import dev.tasuki.protocol.api.RunStateChange;
import dev.tasuki.protocol.api.ScheduleRequest;
import dev.tasuki.protocol.api.ScheduleResult;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.api.ScheduleSummary.State;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.runbook.trigger.CronFields;
import dev.tasuki.runbook.trigger.ScheduleTimes;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.kubernetes.FakeKubernetes;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import io.temporal.client.WorkflowClient;
import io.temporal.client.schedules.Schedule;
import io.temporal.client.schedules.ScheduleActionStartWorkflow;
import io.temporal.client.schedules.ScheduleClient;
import io.temporal.client.schedules.ScheduleHandle;
import io.temporal.client.schedules.ScheduleOptions;
import io.temporal.client.schedules.ScheduleUpdate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs that the clock and other systems start, on a real Temporal server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(LongSuite.INCIDENTS)
final class UnattendedIT {
  private static final String PREFIX = "tasuki-schedule:";
  private static final Duration JITTER = Duration.ofMinutes(5);

  private final Path folder;
  @AutoClose private final UnattendedSandbox here;
  private final Sandbox sandbox;
  private final DemoPerson taro;
  private final DemoPerson jiro;
  private final ScheduleClient writer;

  UnattendedIT(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    this.folder = folder;
    here = new UnattendedSandbox(folder);
    sandbox = here.sandbox;
    taro = sandbox.person("taro");
    jiro = sandbox.person("jiro");
    writer = ScheduleClient.newInstance(here.temporal);
  }

  @BeforeAll
  void start() {
    sandbox.startApplications();
    here.awaitKept();
  }

  private static Map<String, Object> look(String key, Object value) {
    return Map.of("runbook", "look", "target", "prod-a", key, value);
  }

  private List<String> ids() {
    return writer.listSchedules().map(one -> one.getScheduleId()).toList();
  }

  private ScheduleHandle handle(String id) {
    return writer.getHandle(PREFIX + id);
  }

  @Test
  @Order(1)
  void temporalWakesTheStarterForEveryDueTimeOfAYearAndItsTwoChangesOfTheClock() {
    Instant from = Instant.now().plus(Duration.ofHours(1));
    Instant to = from.plus(Duration.ofDays(364));
    for (String zone : List.of("Europe/Berlin", "America/New_York", "Europe/Paris")) {
      ScheduleTimes times = new ScheduleTimes(CronFields.of(here.in(zone).cron()), ZoneId.of(zone));
      List<Instant> woken =
          here.wakings(PREFIX + here.in(zone).id(), from, to.plus(JITTER))
              .flatMap(at -> times.due(at, JITTER).stream())
              .toList();
      assertThat(
              Stream.iterate(from, to::isAfter, at -> times.next(at).orElseThrow())
                  .skip(1)
                  .toList())
          .hasSizeGreaterThan(55)
          .filteredOn(at -> !woken.contains(at))
          .as(zone)
          .isEmpty();
    }
  }

  @Test
  @Order(2)
  void whoWritesToTheNamespaceGetsOnlyTheRunThatIsDueAndThatOnce() {
    String run = here.wake(here.in("Etc/UTC").id());
    assertThat(here.view(run).start().parameters()).containsEntry("word", "due");
    assertThat(here.view(run).start().mode()).isEqualTo(Mode.DIAGNOSE);
    assertThat(here.view(run).start().alert().orElseThrow().proposed()).isTrue();
    assertThat(here.wake(here.in("Etc/UTC").id())).isEqualTo(run);

    assertThat(here.wake(here.in("GMT").id())).as("beyond its catch-up").isEmpty();
    assertThat(here.wake("node-replace:prod-a:abcdef")).as("made up").isEmpty();
    assertThat(here.wake(here.in("Zulu").id())).as("no rule lets it execute").isEmpty();
    assertThat(here.toldOnce("Zulu", "not started")).contains("policy.may");
    assertThat(
            new StarterApi("http://127.0.0.1:" + sandbox.ports().starterManagement())
                .get("/health/ready", taro)
                .body())
        .contains("schedule:look", "this file is in force, although");
    handle(here.in("Etc/GMT").id()).unpause();
    assertThat(here.wake(here.in("Etc/GMT").id())).as("paused in the runbook").isEmpty();
  }

  @Test
  @Order(3)
  void theMorningMessageNamesARightAGroupAndAQuota() {
    ((FakeKubernetes) sandbox.kubernetes()).forbid("patch nodes");
    sandbox
        .aws()
        .play(
            """
            answers:
              - operation: iam:SimulatePrincipalPolicy
                answer: { EvaluationResults: [] }
              - operation: autoscaling:DescribeAccountLimits
                answer: { MaxNumberOfAutoScalingGroups: 200, NumberOfAutoScalingGroups: 200 }
            """);
    handle("readiness").trigger();
    String message = await(() -> here.said("Readiness"), all -> !all.isEmpty()).getFirst();

    assertThat(message)
        .contains(
            "aside (prod-a)",
            "may not: patch nodes",
            "runbooks (none)",
            "nobody is in the group",
            "All 200 groups",
            "autoscaling:DescribeAccountLimits",
            "renamed")
        .doesNotContain("look (prod-a)");
    var _ = here.wake("readiness");
    assertThat(
            await(
                () -> here.runsOf("readiness:nightly"),
                all -> all.stream().allMatch(run -> run.ended().isPresent())))
        .extracting(run -> run.runbook() + " " + run.mode())
        .containsExactlyInAnyOrder(
            "aside dry-run", "ask-name dry-run", "grow dry-run", "look dry-run");
    assertThat(here.said("Readiness")).hasSize(1);
    assertThat(here.said("")).noneMatch(one -> one.contains("Add a group"));
    assertThat(new Cli(sandbox, "hanako").say("schedules", "readiness"))
        .contains("7 of 7", "node-replace:prod-a", "All 200 groups");
    assertThat(Json.read(here.get("jiro", "readiness").body(), ReadinessReport.class).findings())
        .isEmpty();
  }

  @Test
  @Order(4)
  @OnlyInLongSuite
  void aGeneratedClientStartsARunOnceAndIsCalledBackForEachState() throws Exception {
    String run =
        GeneratedClient.run(
                sandbox, Files.createDirectory(folder.resolve("client")), DEPLOYER, here.node(2))
            .lines()
            .toList()
            .getLast();
    List<RunStateChange> told =
        await(() -> here.calledBack(run), all -> all.stream().anyMatch(RunStateChange::ended));
    assertThat(told)
        .extracting(RunStateChange::state)
        .startsWith("running")
        .endsWith("waiting", "running", "done");
    assertThat(told)
        .extracting(RunStateChange::sequence)
        .isSorted()
        .doesNotHaveDuplicates()
        .endsWith(told.size());
    assertThat(
            sandbox
                .kubernetes()
                .node(here.node(2))
                .orElseThrow()
                .at("/spec/unschedulable")
                .asBoolean())
        .isTrue();
  }

  @Test
  @Order(5)
  void aClientGetsNothingBeyondItsEntry() {
    Map<String, String> node = Map.of("node", here.node(3));
    assertThat(
            List.of(
                here.post(
                    DEPLOYER,
                    "runs",
                    Map.of("runbook", "node-replace", "target", "prod-a", "parameters", node)),
                here.post(
                    DEPLOYER, "runs", Map.of("runbook", "look", "target", sandbox.neighbourName())),
                here.post(DEPLOYER, "runs", look("mode", "diagnose")),
                here.post(
                    DEPLOYER,
                    "runs",
                    look("parameters", Map.of("beside", sandbox.neighbourName()))),
                here.post(
                    DEPLOYER,
                    "switches",
                    Map.of("action", "pause", "everything", true, "reason", "mine")),
                sandbox.api().get("/api/v1/locks", DEPLOYER)))
        .extracting(StarterApi.Answer::status)
        .containsOnly(403);
    String beside =
        Json.read(
                here.post(
                        taro, "runs", Map.of("runbook", "look", "target", sandbox.neighbourName()))
                    .body(),
                StartAnswer.class)
            .id();
    var _ = await(() -> here.runsOf("taro"), all -> !all.isEmpty());
    assertThat(sandbox.api().get("/api/v1/runs", DEPLOYER).body())
        .startsWith("[")
        .doesNotContain(beside);
    assertThat(List.of("", "/output", "/output/first"))
        .map(route -> sandbox.api().get("/api/v1/runs/" + beside + route, DEPLOYER).status())
        .containsOnly(403);
  }

  @Test
  @Order(6)
  void theClockStartsARunThatAsksPeopleAndNoSecondOneBesideIt() {
    assertThat(here.view(scheduledRun()).start().mode()).isEqualTo(Mode.EXECUTE);
    handle(here.in("Asia/Tokyo").id()).trigger();
    handle(here.in("Asia/Tokyo").id()).trigger();
    var _ = await(() -> here.in("Asia/Tokyo"), one -> one.skipped() > 0);
    assertThat(here.runsOf("schedule:aside")).hasSize(1);
  }

  private String scheduledRun() {
    String run = await(() -> here.runsOf("schedule:aside"), all -> !all.isEmpty()).getFirst().id();
    return await(() -> here.view(run), view -> !view.open().approvals().isEmpty()).id();
  }

  @Test
  @Order(7)
  void noListAndNoPageShowsARunToWhoMayNotViewIt() {
    String run = scheduledRun();
    String hash = run.substring(run.lastIndexOf(':') + 1);
    Recovery.done(
        here.post(taro, "switches", Map.of("action", "pause", "run", run, "reason", "later")));
    for (String path : List.of("runs", "runs/" + hash, "locks", "switches", "schedules")) {
      var _ = await(() -> here.get("hanako", path).body(), body -> body.contains("aside:prod-a"));
      assertThat(here.get("jiro", path).body()).as(path).doesNotContain("aside");
    }
    assertThat(here.get("jiro", "schedules").body()).contains("look:prod-a");
    Map<String, String> look = Map.of("runbook", "look", "target", "prod-a");
    assertThat(here.post(taro, "plans", look).body()).contains(run);
    assertThat(here.post(jiro, "plans", look).body())
        .contains("definitionDigest")
        .doesNotContain(run);
    assertThat(
            List.of(
                here.get("jiro", "runs/" + run),
                here.get("jiro", "runs/" + run + "/review"),
                here.post(
                    jiro,
                    "runs/" + run + "/decisions",
                    Map.of("gate", "cordon", "verdict", "approve"))))
        .extracting(StarterApi.Answer::status)
        .containsOnly(403);
  }

  @Test
  @Order(8)
  void aPersonLogsInAndPausesASchedule() {
    List<String> as =
        List.of(
            "--server",
            sandbox.starterUrl(),
            "--credentials",
            folder.resolve("home/credentials").toString());
    Function<String, String> say =
        line -> Cli.run(Stream.concat(Stream.of(line.split(" ", -1)), as.stream()).toList()).text();
    assertThat(say.apply("login"))
        .contains("WDJB-MJHT", "Logged in as hanako")
        .doesNotContain("tss_");
    String id = here.in("Etc/UTC").id();
    assertThat(here.post(jiro, "schedules", new ScheduleRequest(id, true, "mine")).status())
        .isEqualTo(403);
    assertThat(say.apply("schedules pause " + id + " --reason moving")).contains("is paused");
    assertThat(say.apply("schedules")).contains("paused: hanako: moving");
    assertThat(here.wake(id)).isEmpty();
    Recovery.done(here.post(taro, "schedules", new ScheduleRequest(id, false, "moved")));
    assertThat(here.in("Etc/UTC").state()).isEqualTo(State.ACTIVE);
  }

  @Test
  @Order(9)
  @OnlyInLongSuite
  void aNewBundleIsPlannedAndThenKeptAndEditsInTemporalArePutBack() throws IOException {
    String changed = here.in("Europe/Berlin").id();
    String removed = here.in("America/New_York").id();
    handle(changed).pause("moving");
    UnaryOperator<String> edit =
        text ->
            text.replace("30 2 * * *", "45 4 * * *")
                .replace("word: either", "word: new")
                .replace("@dba", "@dev");
    Path next =
        Files.writeString(
            sandbox.configuration().resolveSibling("next.yml"),
            Files.readString(sandbox.configuration())
                .replace("in-force.bundle", here.pack("next", edit).getFileName().toString()));
    Cli.Said plan = Cli.run(List.of("schedules", "plan", "--config", next.toString()));

    assertThat(plan.text())
        .contains(
            "~ " + changed + " would be changed: cron",
            "- " + removed,
            "+ look:prod-a:",
            "= readiness",
            "04:45 +0",
            "would start nothing");
    assertThat(plan.code()).isEqualTo(1);
    assertThat(here.in("America/New_York").state()).isEqualTo(State.ACTIVE);

    Schedule forged = UnattendedSandbox.forged();
    handle(here.in("GMT").id()).update(_ -> new ScheduleUpdate(forged));
    var _ = writer.createSchedule("of-another-team", forged, ScheduleOptions.newBuilder().build());
    var _ = await(this::ids, ids -> ids.contains("of-another-team"));
    // A bundle with a schedule that may not start would be refused.
    var _ = here.pack("in-force", text -> edit.apply(text).replace("Zulu, start: execute", "Zulu"));
    assertThat(await(this::ids, ids -> !ids.contains(PREFIX + removed)))
        .contains("of-another-team");
    here.awaitKept();
    assertThat(
            handle(changed)
                .describe()
                .getInfo()
                .getNextActionTimes()
                .getFirst()
                .atZone(ZoneId.of("Europe/Berlin"))
                .getHour())
        .isEqualTo(4);
    assertThat(here.in("Europe/Berlin").noteText().english()).isEqualTo("moving");
    assertThat(here.in("Etc/GMT").state()).isEqualTo(State.PAUSED);
    assertThat(
            ((ScheduleActionStartWorkflow)
                    handle(here.in("GMT").id()).describe().getSchedule().getAction())
                .getWorkflowType())
        .isEqualTo("tasuki-schedule");
  }

  @Test
  @Order(10)
  void callBacksOutliveAReceiverThatIsAwayAndAKilledStarter() {
    sandbox.startAsProcess(Application.STARTER);
    here.receiving.set(false);
    DemoPerson byOidc =
        new DemoPerson(
            "",
            "",
            here.issuer.token(
                here.issuer.claims(Instant.now()).subject("pipeline").claim("email", null)));
    String run =
        Json.read(
                here.post(byOidc, "runs", Map.of("runbook", "look", "target", "prod-a")).body(),
                StartAnswer.class)
            .id();
    assertThat(sandbox.api().get("/api/v1/runs/" + run + "/output", byOidc).body()).isEqualTo("[]");
    String first =
        await(() -> here.turnedAway, all -> all.size() > 1).getFirst().header("webhook-id");
    sandbox.killStarter();
    here.receiving.set(true);
    sandbox.startStarter();
    assertThat(await(() -> here.calledBack(run), all -> all.size() > 1))
        .extracting(RunStateChange::state)
        .containsExactly("running", "done");
    assertThat(here.taken).anyMatch(one -> one.header("webhook-id").equals(first));
  }

  @Test
  @Order(11)
  void theLastCallBackTellsAFailedCheckFromARefusal() {
    String run =
        Json.read(
                here.post(DEPLOYER, "runs", look("parameters", Map.of("word", "faulty"))).body(),
                StartAnswer.class)
            .id();

    RunStateChange last =
        await(() -> here.calledBack(run), all -> all.stream().anyMatch(RunStateChange::ended))
            .getLast();

    assertThat(last.state()).isEqualTo("refused");
    assertThat(last.caveat()).contains("check-failed");
  }

  @Test
  @Order(12)
  void aFaultReachesTheOwnerOnceAndAHealthyOrPausedScheduleSaysNothing() {
    String run = here.wake(here.in("UCT").id());
    assertThat(here.wake(here.in("UCT").id())).isEqualTo(run);
    var _ = here.wake(here.in("Etc/UCT").id());

    assertThat(here.toldOnce("UCT", "check failed"))
        .contains("The word is faulty.", "<@" + taro.slackUser() + ">", ConsoleLinks.runPath(run));
    assertThat(here.toldOnce("Etc/UCT", "fault found")).contains("97 % full");
    assertThat(here.googleChat).filteredOn(it -> it.contains("97 % full")).hasSize(1);
    var _ = await(() -> here.in("UCT"), it -> it.failures() == 1);
    assertThat(here.in("Etc/UTC").results())
        .extracting(ScheduleResult::state)
        .containsExactly("done");
    assertThat(here.said("").toString())
        .doesNotContain(here.in("Etc/UTC").id(), here.in("Etc/GMT").id());
  }

  @Test
  @Order(13)
  void aStartThatComesTooLateIsMissedAndOneForAnotherTimeIsNot() {
    ScheduleSummary late = here.in("GMT");
    assertThat(late.results()).isEmpty();

    assertThat(here.wake(late.id(), late.next().orElseThrow().minus(Duration.ofDays(1)))).isEmpty();

    assertThat(here.toldOnce("GMT", "missed")).contains("catch-up");
  }

  @Test
  @Order(14)
  void aHeldRunIsAnnouncedAndSoIsItsRecoveryEvenIfTheLogWasTerminated() {
    String id = here.in("Universal").id();
    handle(id).trigger();
    assertThat(here.toldOnce("Universal", "attention: held")).contains("All 200 groups");
    String run =
        await(() -> here.in("Universal").problem(), Optional::isPresent)
            .orElseThrow()
            .run()
            .orElseThrow();

    terminate("tasuki-results:" + id);
    sandbox
        .aws()
        .play(
"""
answers:
  - operation: autoscaling:DescribeAccountLimits
    answer: { MaxNumberOfAutoScalingGroups: 300, NumberOfAutoScalingGroups: 200 }
""");
    var _ = new Cli(sandbox, "hanako").say("retry", run, "--reason", "The quota is raised.");

    assertThat(here.toldOnce("Universal", "has recovered"))
        .contains("after one start")
        .doesNotContain("<@");
    assertThat(await(() -> here.in("Universal"), it -> !it.needsAttention()).lastSuccess())
        .isPresent();
  }

  private void terminate(String id) {
    WorkflowClient.newInstance(here.temporal).newUntypedWorkflowStub(id).terminate("by hand");
  }

  @Test
  @Order(15)
  void skipsAreCountedAcrossRestartsAndATerminatedRunIsAnnounced() {
    String run = scheduledRun();
    var _ = await(() -> here.in("Asia/Tokyo"), it -> it.failures() > 1);
    assertThat(here.toldOnce("Asia/Tokyo", "skipped")).contains(ConsoleLinks.runPath(run));

    terminate(run);

    assertThat(here.toldOnce("Asia/Tokyo", "terminated")).contains("by hand");
  }

  @Test
  @Order(16)
  void aProposedFixCountsAsAFault() {
    String run = here.wake(here.in("Greenwich").id());

    assertThat(here.toldOnce("Greenwich", "fault found")).contains(ConsoleLinks.runPath(run));
  }

  @Test
  @Order(17)
  void theInboxTheListsAndTheMetricsShowWhatNeedsAttention() {
    Visitor hanako = Visitor.signedIn(sandbox.starterUrl(), sandbox.person("hanako"));
    Visitor outsider = Visitor.signedIn(sandbox.starterUrl(), jiro);
    assertThat(await(() -> hanako.get("/console").text(), it -> it.contains("97 % full")))
        .contains("schedule of aside")
        .doesNotContain("schedule of grow");
    assertThat(await(() -> outsider.get("/console").text(), it -> it.contains("97 % full")))
        .doesNotContain("aside");
    assertThat(
            List.of(
                hanako.get("/console/status").text(), new Cli(sandbox, "hanako").say("schedules")))
        .allSatisfy(it ->
            assertThat(it)
                .contains("needs attention", "check failed")
                .contains("01:30 America/New_York"));

    StarterApi management =
        new StarterApi("http://127.0.0.1:" + sandbox.ports().starterManagement());
    String series = "tasuki_schedule_failures{runbook=\"look\",schedule=\"ID\",target=\"prod-a\"} ";
    String failing = series.replace("ID", here.in("UCT").id()) + "1.0";
    assertThat(await(() -> management.get("/metrics", taro).body(), it -> it.contains(failing)))
        .contains(
            series.replace("ID", here.in("Etc/UTC").id()) + "0.0",
            "tasuki_schedule_overdue_seconds{");
  }
}
