package dev.tasuki.e2e.stacks;

import static dev.tasuki.e2e.stacks.StackRun.PLAYBOOK;
import static dev.tasuki.e2e.stacks.StackRun.STACK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tasuki.e2e.Cli;
import dev.tasuki.e2e.SecretSearch;
import dev.tasuki.e2e.StandingApi;
import dev.tasuki.harness.ssh.SshHosts;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whole runs with real OpenTofu and ansible-core, judged by what their host has recorded. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(LongSuite.STACKS)
final class StacksIT {
  @TempDir private static Path folder;
  @AutoClose private static StackHost world;

  @BeforeAll
  static void start() throws IOException {
    assumeTrue(SshHosts.isPossible(), "test hosts need root on Debian");
    world = new StackHost(folder);
    world.start();
  }

  private static StackRun first(String runbook, String name, Map<String, Object> parameters) {
    StackRun.prepare(world, name);
    return StackRun.begin(world, runbook, name, parameters);
  }

  private static RunView assertDone(StackRun run) {
    RunView end = run.attend();
    assertThat(end.state()).as("%s", end).isEqualTo(RunState.DONE);
    return end;
  }

  private static String shown(StackRun run, String... options) {
    String[] arguments =
        Stream.concat(Stream.of("show", run.id()), Stream.of(options)).toArray(String[]::new);
    return new Cli(world.sandbox, DemoPerson.HANAKO).say(arguments);
  }

  @Test
  void anApprovedPlanIsAppliedAndAnEmptyOneAsksNobody() {
    StackRun run = first(STACK, "plain", Map.of());
    assertDone(run);
    assertDone(StackRun.begin(world, STACK, "plain", Map.of()));

    assertThat(run.ledger())
        .containsExactly("approved first second", "work first original", "work second original");
  }

  @Test
  void anApprovedPlaybookRunsOnTheHostsThatWereChecked() {
    StackRun run = first(PLAYBOOK, "checked", Map.of());
    assertThat(Json.write(run.request())).contains("+edition=original", "1 of 1 hosts");
    assertThat(world.host.file("/srv/checked/web-1.conf")).doesNotExist();

    assertThat(assertDone(run).progress().now()).contains("1 host: 1 done (1 changed).");
    assertThat(run.ledger()).containsExactly("approved restart", "work restart original");
  }

  @OnlyInLongSuite
  @Test
  void theResultOfAPlaybookCountsItsHostsAndNoHostIsAFailure() {
    StackRun run = first(PLAYBOOK, "fleet", Map.of("hosts", "all"));
    StackRun nobody = first(PLAYBOOK, "nobody", Map.of("hosts", "none"));
    assertThat(Json.write(run.request())).contains("3 of 4 hosts would change; 1 unreachable");

    RunView end = run.attend();

    assertThat(end.state()).isEqualTo(RunState.FAILED);
    assertThat(end.progress().now())
        .contains("4 hosts: 1 failed, 1 unreachable, 0 not run, 2 done (2 changed).")
        .contains("broken, dead");
    assertThat(nobody.atRest().open().held())
        .singleElement()
        .satisfies(held -> assertThat(held.why()).contains("no hosts to target"));
    world.runs.abort(nobody.id());
  }

  @OnlyInLongSuite
  @Test
  void aReportOfDriftEndsDifferentlyAndHasThePlan() {
    StackRun drifted = first("stack-drift", "drift", Map.of());
    assertThat(drifted.attend().state()).isEqualTo(RunState.HANDED_OVER);
    assertThat(shown(drifted, "--details")).contains("terraform_data.first will be created");
    assertThat(drifted.ledger()).isEmpty();

    assertDone(StackRun.begin(world, STACK, "drift", Map.of()));
    assertDone(StackRun.begin(world, "stack-drift", "drift", Map.of()));
  }

  @OnlyInLongSuite
  @Test
  void aScheduledPlanTellsItsOwnerAboutDrift() throws IOException {
    StackRun.prepare(world, "scheduled");
    Path file = world.runbooks.resolve("stack-drift.yaml");
    String original = Files.readString(file);
    Cli taro = new Cli(world.sandbox, DemoPerson.TARO);
    try {
      Files.writeString(
          file,
          original
              + """
              owner: "@sre-oncall"
              triggers:
                - { source: schedule, cron: "* * * * *", zone: UTC, target: prod-a, with: { name: scheduled } }
              """);
      var _ = taro.say("reload");

      assertThat(Await.until(Duration.ofMinutes(3), () -> noticeOfDrift().isPresent())).isTrue();
      assertThat(noticeOfDrift().orElseThrow())
          .contains("<@" + world.sandbox.person(DemoPerson.TARO).slackUser() + ">", "2 to add");
      assertThat(Json.write(world.sandbox.slack().fake().messages()))
          .containsPattern("terraform_data.first will be created.*requested by a schedule");
      assertThat(world.host.read("/srv/scheduled/ledger")).isEmpty();
    } finally {
      Files.writeString(file, original);
      var _ = taro.say("reload");
    }
  }

  private static Optional<String> noticeOfDrift() {
    return world.sandbox.slack().fake().messages().stream()
        .map(Json::write)
        .filter(it -> it.contains("needs attention"))
        .findFirst();
  }

  @OnlyInLongSuite
  @Test
  void aStandingApprovalCoversAPlanThatAddsButNotOneThatReplaces() {
    StackRun.prepare(world, "standing");
    StandingApi standing = new StandingApi(world.sandbox);
    String id =
        standing.granted(
            Map.of(
                "from", STACK,
                "target", "prod-a",
                "integration", "main",
                "alerts", "Resize",
                "parameters", Map.of("name", "standing", "size", "1..2")));

    assertThat(alerted(1).atRest().state()).isEqualTo(RunState.DONE);
    StackRun replacing = alerted(2);

    assertThat(standing.whyAsked(replacing.id())).contains("destroys or replaces");
    assertThat(replacing.ledger()).containsExactly("work first original", "work second original");
    world.runs.abort(replacing.id());
    standing.revoke(id);
  }

  private static StackRun alerted(int size) {
    String alert =
        """
        { "version": "4", "status": "firing", "alerts": [{
            "status": "firing", "startsAt": "%s", "fingerprint": "%2$s", "annotations": {},
            "labels": { "alertname": "Resize", "cluster": "prod-a", "size": "%2$s" } }] }
        """
            .formatted(Instant.now(), size);
    return new StackRun(world, "standing", world.sandbox.sendAlert(alert).runs().getFirst());
  }

  @OnlyInLongSuite
  @Test
  void anOldApprovalAppliesNoEditedFile() throws IOException {
    List<StackRun> runs =
        List.of(first(STACK, "edited", Map.of()), first(PLAYBOOK, "edited-book", Map.of()));
    runs.forEach(StackRun::request);
    try {
      editFolders("edited");
      runs.forEach(StacksIT::assertDone);
      StackRun later = StackRun.begin(world, STACK, "edited", Map.of("size", 2));
      assertDone(later);

      assertThat(later.ledger())
          .containsExactly(
              "approved first second",
              "work first original",
              "work second original",
              "approved first second",
              "work first edited",
              "work second edited");
      assertThat(runs.getLast().ledger()).endsWith("work restart original");
      assertThat(world.host.read("/srv/edited-book/web-1.conf")).isEqualTo("edition=original\n");
    } finally {
      editFolders("original");
    }
  }

  private static void editFolders(String edition) throws IOException {
    for (String carried : List.of("stack", "playbook")) {
      Files.writeString(world.runbooks.resolve(carried).resolve("edition"), edition + "\n");
    }
    var _ = new Cli(world.sandbox, DemoPerson.TARO).say("reload");
  }

  @OnlyInLongSuite
  @Test
  void anOldApprovalAppliesNothingAfterAnEditOfTheState() {
    assertDone(first(STACK, "stale", Map.of()));
    StackRun run = StackRun.begin(world, STACK, "stale", Map.of("size", 2));
    assertThat(Json.write(run.request())).contains("terraform_data.first (replaced)");
    run.onHost("/opt/real/tofu state rm -state=terraform.tfstate terraform_data.second");
    int before = run.ledger().size();

    run.approve();

    assertThat(Json.write(run.request())).contains("terraform_data.second will be created");
    assertThat(run.ledger()).hasSize(before + 1);
    assertDone(run);
    run.assertOnlyApprovedWorkAndNoOverlap();
  }

  @OnlyInLongSuite
  @ParameterizedTest
  @EnumSource
  @Order(Order.DEFAULT + 1)
  void onlyApprovedWorkIsDoneAndNoneOverlapsWhateverIsKilled(KillRound.Victim victim)
      throws IOException {
    new KillRound(world, victim).play();
  }

  /** It comes last, and so covers all runs before it, also the killed ones. */
  @OnlyInLongSuite
  @Test
  @Order(Integer.MAX_VALUE)
  void noSensitiveValueAndNoSavedPlanIsLeftAnywhere() throws IOException {
    assertDone(first(STACK, "secret", Map.of()));
    // Only the plan of a replacement has the values in an attribute that is not marked.
    StackRun run = StackRun.begin(world, STACK, "secret", Map.of("size", 2));
    assertThat(Json.write(run.request())).contains("(sensitive value)");
    String downloads = folder.resolve("downloads").toString();
    var _ = shown(run, "--download", downloads);
    assertDone(run);

    assertThat(Await.until(Duration.ofMinutes(1), () -> leftOnTheHost().isEmpty()))
        .as(StacksIT::leftOnTheHost)
        .isTrue();
    SortedMap<String, String> places = SecretSearch.places(world.sandbox);
    places.put("downloads", ProgramOutput.of(List.of("grep", "-ra", "", downloads)).ofSuccess());
    places.put("host", world.host.run("grep -ra '' /home /tmp /var /dev/shm").text());
    // A saved plan is compressed, but the names of its parts are not.
    SecretSearch.assertNowhere(
        Map.of("password", StackHost.PASSWORD, "key", StackHost.KEY, "plan", "tfstate-prev"),
        places);
  }

  /** The archives of the folders may stay, since they are encrypted. */
  private static String leftOnTheHost() {
    return world.host.run("find /var/tmp -mindepth 2 -maxdepth 2 ! -name 'archive.*'").ofSuccess();
  }
}
