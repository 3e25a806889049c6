package dev.tasuki.e2e.upgrade;

import dev.tasuki.processes.ChildProcess;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A team keeps the jar that it has built with the SDK of a release. */
@OnlyInLongSuite
@Tag(LongSuite.UPGRADE)
final class PluginUpgradeIT {
  @ParameterizedTest(name = "format {0}")
  @MethodSource("dev.tasuki.e2e.upgrade.ReleasedBuild#formatsWithSdkAndLocalRuns")
  void aNewRunChangesOnceAcrossAKilledWorkerAndIsUndone(
      int format, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    ReleasedBuild release = ReleasedBuild.fetch(format);
    SandboxOptions options = SandboxOptions.quiet(ReleasedBuild.HOME, folder.resolve("sandbox"));
    try (Sandbox sandbox = Sandbox.prepare(options);
        FlagService flags = new FlagService(List.of());
        TeamServers team = new TeamServers(folder.resolve("team"), sandbox, Map.of())) {
      team.makeKeys(release);
      team.addToKeys(flags.settings() + "shipped: []\n");
      team.setUp(Instant.EPOCH);
      PluginRuns.install(team, release, folder.resolve("example"));
      ChildProcess worker = team.worker("killed-worker");
      var _ = team.starter("starter");

      String run = PluginRuns.interrupt(sandbox, flags, "checkout", worker);
      var _ = team.worker("worker");

      PluginRuns.verifyAndUndo(sandbox, flags, "checkout", run);
    }
  }
}
