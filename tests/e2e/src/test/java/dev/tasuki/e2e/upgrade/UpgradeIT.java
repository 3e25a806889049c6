package dev.tasuki.e2e.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.tasuki.e2e.Recovery;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A team upgrades from each release while runs are open: it stops the old processes, and then
 * starts the new ones. {@code .ci/long upgrade}.
 */
@OnlyInLongSuite
@Tag(LongSuite.UPGRADE)
final class UpgradeIT {
  /** A fifth of them may be unhealthy at once before a run refuses. */
  private static final int NODES = 60;

  /** In which the calls end that were made without a proof. */
  private static final Duration ROLL_OUT = Duration.ofMinutes(1);

  @ParameterizedTest
  @MethodSource("dev.tasuki.e2e.upgrade.ReleasedBuild#formats")
  void whatTheReleaseLeftOpenGoesOnUnderThisVersionAndEachChangeHappensOnce(
      int format, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    ReleasedBuild release = ReleasedBuild.fetch(format);
    SandboxOptions options = SandboxOptions.quiet(ReleasedBuild.HOME, folder.resolve("sandbox"));
    try (Sandbox sandbox = Sandbox.prepare(options.withNodes(NODES));
        TeamServers team = new TeamServers(folder.resolve("team"), sandbox, Map.of())) {
      team.makeKeys(release);
      if (format == 1) {
        OldNamespace.make(sandbox.temporalAddress());
      }
      writeRunbooks(team, release);
      ChildProcess first = team.worker(release, "released-worker-1");
      ChildProcess starter = team.starter(release, "released-starter");
      OpenRuns open = new OpenRuns(sandbox);
      assertThat(team.payloads()).as("large values").isNotEmptyDirectory();

      first.kill();
      open.loseRequests();
      open.click();
      ChildProcess second = team.worker(release, "released-worker-2");
      Recovery between = Recovery.ofSomeNode(sandbox);
      String run = between.alert();
      var _ = between.awaitApprovalRequest(run);
      between.approve(run);
      TeamServers.stop(starter);
      TeamServers.stop(second);
      ChildProcess worker = team.worker("worker");
      ChildProcess plain = team.starter("starter");

      sandbox.allowEvictions();
      between.assertReplacedOnce(between.awaitEnd(run));

      // Only now does the team run "tasuki setup". The runs that wait are still open.
      Recovery later = Recovery.ofSomeNode(sandbox);
      assertThat(later.awaitEnd(later.alert()).start().mode()).isEqualTo(Mode.DIAGNOSE);
      TeamServers.stop(plain);
      TeamServers.stop(worker);
      Instant required = Instant.now().plus(ROLL_OUT);
      team.setUp(required);
      var _ = team.worker("encrypting-worker");
      var _ = team.starter("encrypting-starter");
      assertThat(Await.until(ROLL_OUT, () -> Instant.now().isAfter(required))).isTrue();

      open.finish();
      Recovery last = Recovery.ofSomeNode(sandbox);
      last.assertReplacedOnce(last.awaitEnd(last.begin()));
      assertThat(sandbox.kubernetes().effects().repeated()).isEmpty();
      assertThat(sandbox.aws().effects().repeated()).isEmpty();
    }
  }

  @Test
  void aForgottenWorkerOfTheLastReleaseRefusesANewRun(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    ReleasedBuild release = ReleasedBuild.fetch(ReleasedBuild.formats().getLast());
    SandboxOptions options = SandboxOptions.quiet(ReleasedBuild.HOME, folder.resolve("sandbox"));
    try (Sandbox sandbox = Sandbox.prepare(options);
        TeamServers team = new TeamServers(folder.resolve("team"), sandbox, Map.of())) {
      team.makeKeys(release);
      writeRunbooks(team, release);
      team.setUp(Instant.EPOCH);
      var _ = team.worker(release, "forgotten-worker");
      var _ = team.starter("starter");
      Recovery recovery = Recovery.ofSomeNode(sandbox);

      String run = recovery.alert();

      Path log = folder.resolve("team/forgotten-worker.log");
      String refusal = run + ".*" + RunbookError.SIGNATURE_REFUSED.id();
      assertThat(Await.until(ROLL_OUT, () -> has(log, refusal))).as("%s", log).isTrue();
      recovery.assertUntouched();
    }
  }

  private static boolean has(Path log, String pattern) {
    return Pattern.compile(pattern).matcher(contentOf(log.toFile(), UTF_8)).find();
  }

  /** Beside the shipped library: one that waits for a budget for seconds, and one with a child. */
  private static void writeRunbooks(TeamServers team, ReleasedBuild release) throws IOException {
    Files.writeString(
        team.runbooks().resolve("impatient-replace.yaml"),
        release
            .libraryFile("node-replace.yaml")
            .replace("runbook: node-replace", "runbook: impatient-replace")
            // No alert is to start the copy. From format 3 on, a trigger names a kind of failure.
            .replace("KubeNode", "Impatient")
            .replace("when: alert.failure", "when: has(alert.labels.impatient) && alert.failure")
            .replace("default: 5m", "default: 5s")
            .replace("within: 15m", "within: 5s"));
    // Its definition is over 64 KiB, so that it goes to the payload store.
    Files.writeString(
        team.runbooks().resolve("node-care.yaml"),
        ResourceText.of(TeamServers.class, "node-care.yaml")
            + "summary: "
            + "A long story. ".repeat(6_000)
            + "\n");
  }
}
