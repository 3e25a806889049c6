package dev.tasuki.e2e.hosts;

import static dev.tasuki.e2e.hosts.AppendingRun.AFTER;
import static dev.tasuki.e2e.hosts.AppendingRun.BEFORE;
import static dev.tasuki.e2e.hosts.HostsSandbox.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.e2e.Cli;
import dev.tasuki.harness.ssh.HostLink;
import dev.tasuki.harness.ssh.SshHost;
import dev.tasuki.harness.ssh.SshHosts;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Scripts on real OpenSSH servers run exactly once, or the run asks. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(LongSuite.SCRIPTS)
final class HostScriptsIT {
  private static final boolean FULL = LongSuite.isRunning();

  @TempDir private static Path folder;
  private static HostsSandbox world;

  enum Interruption {
    CONNECTION_CUT,
    WORKER_KILLED,
    TEMPORAL_KILLED
  }

  @BeforeAll
  static void start() throws IOException {
    assumeTrue(SshHosts.isPossible(), "test hosts need root on Debian");
    world = new HostsSandbox(folder, FULL ? 16 : 1, FULL ? 50 : 1);
    world.startApplications();
  }

  @AfterAll
  static void stop() {
    if (world != null) {
      world.close();
    }
  }

  @Test
  void aScriptOutlivesItsConnectionAndItsWorkerAndLeavesNothingBehind() {
    world.sandbox.startAsProcess(Application.WORKER);
    List<String> before = filesOfScripts();
    AppendingRun endsMeanwhile = begin("append-line").runUntil(BEFORE);
    AppendingRun goesOn = begin("append-line").runUntil(AFTER);
    assertThat(filesOfScripts()).hasSizeGreaterThan(before.size());
    assertThat(world.web.run("find /var/tmp -mindepth 1 -maxdepth 1 -perm /077").ofSuccess())
        .isEmpty();

    world.links.getFirst().cut();
    world.sandbox.killWorker();
    endsMeanwhile.unstall();
    int connections = world.links.getFirst().connections();
    world.sandbox.startWorker();
    await("the new worker attaches", () -> world.links.getFirst().connections() > connections);
    goesOn.unstall();

    endsMeanwhile.assertRanOnceWithItsResult();
    goesOn.assertRanOnceWithItsResult();
    assertThat(filesOfScripts()).isSubsetOf(before);
    assertThat(
            ProgramOutput.of(
                    List.of("grep", "-rlsF", HostsSandbox.TOKEN, world.sandbox.folder().toString()))
                .text())
        .as("histories, journal and logs with the secret")
        .isEmpty();
  }

  @Test
  void anEditOfTheFolderOrOfItsArchiveOnTheHostReachesNoStartedRun() throws IOException {
    String run = world.begin("carry", Map.of("host", world.links.getFirst().address()));
    world.runs.approve(run);
    var _ =
        world.runs.await(
            run,
            "asks again",
            view -> !view.changes().isEmpty() && !view.open().approvals().isEmpty());

    Files.writeString(world.sandbox.folder().resolve("runbooks/site/設定 1.yml"), "edited");
    var _ = world.web.run("echo edited >$(ls /var/tmp/tasuki-*/archive.*)").ofSuccess();
    world.runs.approve(run);

    assertThat(world.awaitDone(run).results().outputs().values())
        .containsExactly("- approved\n", "- approved\n");
  }

  @Test
  void nothingSensitiveStaysOfARunThatIsTerminatedDuringAScript() {
    world.web.write("/srv/stall", "");
    String run = world.begin("carry-secrets", Map.of("host", world.links.getFirst().address()));
    world.runs.approve(run);
    var _ =
        world.runs.await(
            run,
            "asks again",
            view -> !view.changes().isEmpty() && !view.open().approvals().isEmpty());
    world.runs.approve(run);
    await("the script runs", () -> Files.exists(world.web.file("/srv/stall.reached")));
    assertThat(filesWithTheValue()).contains("/given/PLAN/plan", "/prod.tfvars", "/folder.tar.gz");

    world.terminate(run);
    var _ = world.web.run("rm /srv/stall").ofSuccess();

    await("the host has deleted them", () -> filesWithTheValue().isEmpty());
    assertThat(world.web.run("ls /var/tmp/tasuki-*/*").ofSuccess()).contains("exit.0", "archive.");
    var _ = world.web.run("rm -r /var/tmp/tasuki-*/*/").ofSuccess();
  }

  /** It looks into compressed files too. */
  private static String filesWithTheValue() {
    return world
        .web
        .run(
            """
            find /var /tmp /dev/shm /home /srv -type f -size +0 2>/dev/null | while read -r file; do
              if gzip -dcf 2>/dev/null <"$file" | grep -aq %s; then echo "$file"; fi
            done
            """
                .formatted(HostsSandbox.SENSITIVE))
        .ofSuccess();
  }

  @Test
  void theDoctorTriesEveryHostAndNamesADeadOne() throws IOException {
    int port = Ports.free();
    String dead = "127.0.0.1:" + port;
    Files.writeString(
        world.hosts.knownHosts(),
        "[127.0.0.1]:%d %s%n".formatted(port, SshHosts.publicKey(world.web.hostKey()).strip()),
        StandardOpenOption.APPEND);
    String living = Json.write(world.fleet.getLast().address());
    Path file = world.sandbox.configuration();
    Path copy =
        Files.writeString(
            file.resolveSibling("with-a-dead-host.yml"),
            Files.readString(file).replace(living, living + "," + Json.write(dead)));

    String said =
        Cli.run(List.of("doctor", "--only", "worker", "--config", copy.toString())).text();

    int count = world.fleet.size();
    assertThat(said)
        .containsSubsequence(
            "fleet.identities.look: gets a shell as \"look\" on %d of %d hosts"
                .formatted(count, count + 1),
            "Warnings:",
            "fleet.identities.look: gets no shell on " + dead);
  }

  @Test
  void anUndeclaredHostAndAnUnlistedRunbookAreRefusedWithoutAConnection() {
    AppendingRun undeclared = AppendingRun.begin(world, "append-line", world.web.address());

    assertThat(world.awaitHeld(undeclared.id()).code()).isEqualTo(RunbookError.NOT_LISTED.id());
    assertThatThrownBy(() -> begin("append-unlisted"))
        .hasMessageContainingAll("TSK345", "runners.hosts.runbooks");
    assertThat(world.web.link().connections()).isZero();
  }

  @Test
  void aChangedHostKeyHoldsTheStepUntilTheOperatorListsTheNewOne() throws IOException {
    String oldKey = SshHosts.publicKey(world.web.hostKey());
    world.hosts.newKey(world.web.hostKey(), "-t", "ed25519");
    world.web.boot();
    int logged = world.web.log().length();
    AppendingRun run = begin("append-line");
    HeldStep held;
    try {
      run.approve();
      held = world.awaitHeld(run.id());
      assertThat(world.web.log().substring(logged)).doesNotContain("publickey");
    } finally {
      Path file = world.hosts.knownHosts();
      Files.writeString(
          file, Files.readString(file).replace(oldKey, SshHosts.publicKey(world.web.hostKey())));
    }
    assertThat(held.unknown()).isFalse();
    assertThat(held.why()).contains("host key", "has changed");
    assertThat(held.whyText().in(Locale.JAPANESE)).contains("ホスト鍵が変わっている");

    world.retry(run.id(), held);
    run.assertRanOnceWithItsResult();
  }

  /**
   * Each run of a round is held at another turn of its SSH traffic, and one outage hits them all.
   * The rounds go on until a run has ended before its turn came.
   */
  @OnlyInLongSuite
  @ParameterizedTest
  @EnumSource
  @Order(Integer.MAX_VALUE)
  void aScriptRunsOnceAtWhicheverTurnItIsInterrupted(Interruption outage) {
    world.sandbox.startAsProcess(Application.WORKER);
    List<String> before = filesOfScripts();
    int turn = 0;
    int interrupted = 0;
    while (interrupted == turn) {
      Map<HostLink, AppendingRun> round = new LinkedHashMap<>();
      for (HostLink link : world.links) {
        link.cut();
        link.holdAfter(++turn);
        round.put(link, AppendingRun.begin(world, "append-line", link.address()));
      }
      round.values().forEach(AppendingRun::approve);
      round.forEach((link, run) -> await(run.id(), () -> link.isHolding() || run.hasEnded()));
      interrupted += (int) world.links.stream().filter(HostLink::isHolding).count();
      cause(outage);
      round.values().forEach(AppendingRun::assertRanOnceWithItsResult);
      System.out.printf("%s: %d turns interrupted%n", outage, interrupted);
    }
    assertThat(interrupted).isGreaterThan(30);
    assertThat(filesOfScripts()).isSubsetOf(before);
  }

  @OnlyInLongSuite
  @ParameterizedTest
  @EnumSource(names = {"CONNECTION_CUT", "TEMPORAL_KILLED"})
  void aRunningScriptIsFollowedThroughAnOutage(Interruption outage) {
    List<AppendingRun> runs =
        List.of(begin("append-line").runUntil(BEFORE), begin("append-line").runUntil(AFTER));
    cause(outage);
    runs.forEach(AppendingRun::unstall);
    runs.forEach(AppendingRun::assertRanOnceWithItsResult);
  }

  @OnlyInLongSuite
  @Test
  void afterARebootTheProbeAnswersOrTheRunAsks() {
    AppendingRun unwritten = begin("append-line").runUntil(BEFORE);
    AppendingRun written = begin("append-line").runUntil(AFTER);
    List<AppendingRun> probed =
        List.of(begin("append-probed").runUntil(BEFORE), begin("append-probed").runUntil(AFTER));

    world.web.boot();
    Stream.concat(Stream.of(unwritten, written), probed.stream()).forEach(AppendingRun::unstall);

    for (AppendingRun run : probed) {
      world.awaitDone(run.id());
      run.assertLines(1);
    }
    assertThat(world.awaitHeld(written.id()).unknown()).isTrue();
    written.assertLines(1);
    HeldStep held = world.awaitHeld(unwritten.id());
    assertThat(held.unknown()).isTrue();
    unwritten.assertLines(0);
    world.retry(unwritten.id(), held);
    world.awaitDone(unwritten.id());
    unwritten.assertLines(1);
  }

  @OnlyInLongSuite
  @Test
  void theRunAsksIfTheHostDoesNotComeBack() {
    AppendingRun run = begin("append-briefly").runUntil(AFTER);
    world.web.powerOff();
    try {
      HeldStep held = world.awaitHeld(run.id());
      assertThat(held.unknown()).as(held.why()).isTrue();
      run.assertLines(1);
    } finally {
      world.web.boot();
    }
  }

  @OnlyInLongSuite
  @Test
  void anAbortAndATimeoutEndTheScriptWithItsChildren() {
    AppendingRun aborted = begin("append-line").runUntil(AFTER);
    AppendingRun late = begin("append-briefly").runUntil(AFTER);
    assertThat(List.of(aborted, late)).allMatch(AppendingRun::isStalling);

    world.runs.abort(aborted.id());

    RunView end = world.awaitStandstill(aborted.id());
    assertThat(end.state()).as("%s", end).isEqualTo(RunState.ABORTED);
    assertThat(end.changes()).hasSize(1);
    assertThat(aborted.isStalling()).isFalse();
    assertThat(world.awaitHeld(late.id()).code()).isEqualTo(RunbookError.STEP_LATE.id());
    assertThat(late.isStalling()).isFalse();
    late.assertLines(1);
  }

  @OnlyInLongSuite
  @Test
  void aRunThatIsResetAfterItsReservationTakesTheResult() {
    AppendingRun run = begin("append-line").runUntil(AFTER);
    world.resetBefore(run.id(), "script.run");
    run.unstall();
    run.approveIfAsked();
    run.assertRanOnceWithItsResult();
  }

  @OnlyInLongSuite
  @Test
  void aRunThatHasForgottenItsReservationStartsNoSecondScriptAndStopsTheFirstWhenAborted() {
    AppendingRun run = begin("append-line").runUntil(AFTER);
    world.resetBefore(run.id(), "script.run/reserve");
    run.approveIfAsked();
    HeldStep held = world.awaitHeld(run.id());
    assertThat(held.unknown()).as(held.why()).isTrue();

    world.retry(run.id(), held);
    run.approveIfAsked();
    assertThat(world.awaitHeld(run.id()).why()).contains("is still running");
    assertThat(run.isStalling()).isTrue();

    world.runs.abort(run.id());
    var _ =
        world.runs.await(
            run.id(),
            "has stopped the script",
            view -> view.open().held().stream().anyMatch(it -> it.why().contains("been stopped")));
    assertThat(run.isStalling()).isFalse();
    run.assertLines(1);
  }

  /** The waves end after 1, 5, 14, 23, 32, 41 and 50 hosts. */
  @OnlyInLongSuite
  @Test
  void wavesOverFiftyHostsGoOnAfterAKilledWorkerAndStopAtTheFirstFailedCheck() throws IOException {
    world.sandbox.startAsProcess(Application.WORKER);
    SshHost slow = world.fleet.get(8);
    SshHost broken = world.fleet.get(27);
    slow.write("/srv/slow", "");
    broken.write("/srv/broken", "");
    String run = world.begin("restart-in-waves", Map.of());
    world.runs.approve(run);

    var _ =
        world.runs.await(run, "reaches the third wave", _ -> !slow.read("/srv/restarts").isEmpty());
    cause(Interruption.WORKER_KILLED);
    Files.delete(slow.file("/srv/slow"));

    HeldStep held = world.awaitHeld(run);
    assertThat(held.why()).contains("the service is down");
    var _ =
        world.runs.await(
            run,
            "finishes the wave",
            view ->
                view.steps().stream()
                    .noneMatch(
                        step -> !step.action().isEmpty() && step.state() == StepState.RUNNING));
    assertRestartedOnce(32);

    Files.delete(broken.file("/srv/broken"));
    world.retry(run, held);
    world.awaitDone(run);
    assertRestartedOnce(50);
  }

  private static void assertRestartedOnce(int hosts) {
    List<String> restarts = world.fleet.stream().map(host -> host.read("/srv/restarts")).toList();
    assertThat(restarts.subList(0, hosts)).containsOnly("restarted\n");
    assertThat(restarts.subList(hosts, restarts.size())).allMatch(String::isEmpty);
  }

  /** What the links hold arrives while the killed process is away. */
  private static void cause(Interruption outage) {
    switch (outage) {
      case CONNECTION_CUT -> world.links.forEach(HostLink::cut);
      case WORKER_KILLED -> {
        world.sandbox.killWorker();
        world.links.forEach(HostLink::release);
        world.sandbox.startAsProcess(Application.WORKER);
      }
      case TEMPORAL_KILLED -> {
        world.sandbox.killTemporal();
        world.links.forEach(HostLink::release);
        world.sandbox.startTemporal();
      }
    }
  }

  private static AppendingRun begin(String runbook) {
    return AppendingRun.begin(world, runbook, world.links.getFirst().address());
  }

  private static List<String> filesOfScripts() {
    return world
        .web
        .run("find /var/tmp /tmp /dev/shm -mindepth 2 -maxdepth 2")
        .ofSuccess()
        .lines()
        .toList();
  }
}
