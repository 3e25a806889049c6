package dev.tasuki.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.kubernetes.FakeKubernetes;
import dev.tasuki.values.error.RunbookError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * This version takes over what {@link RecordReleasesIT} has recorded of each release, at the time
 * when that release stopped. {@link UpgradeIT} runs the releases, with runs in every state.
 */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "for ShiftedClock")
final class StoredStateIT {
  /** The first release had no journal and no incidents; {@link UpgradeIT} covers its runs. */
  static List<Integer> formats() throws IOException {
    return ReleasedBuild.formats().stream().filter(format -> format > 1).toList();
  }

  @ParameterizedTest(name = "format {0}")
  @MethodSource("formats")
  void runsIncidentsFreezesAndTheJournalOfAReleaseGoOnAndVerify(
      int format, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    Path stored = folder.resolve("team");
    ReleaseRecording recording = ReleaseRecording.unpack(format, stored);
    assertThat(recording.commit()).isEqualTo(ReleasedBuild.commit(format));
    ShiftedClock clock = ShiftedClock.after(recording.stoppedAt());
    // Not the shared moto: only a new one gives the instances the ids of the recording.
    SandboxOptions options = SandboxOptions.quiet(ReleasedBuild.HOME, folder.resolve("sandbox"));
    try (ChildProcess temporal =
            clock.startTemporal(options, stored.resolve(ReleaseRecording.DATABASE));
        Sandbox sandbox =
            ShiftedClock.sandboxOn(temporal, options.withNodes(ReleaseRecording.NODES));
        FlagService flags = new FlagService(recording.flags());
        TeamServers team = new TeamServers(stored, sandbox, clock.environment())) {
      TeamRequests hanako = new TeamRequests(sandbox);
      restoreCluster(sandbox, recording);
      Recovery frozen = recording.frozen().in(sandbox);
      String frozenRun = recording.frozen().id();
      Recovery asking = recording.asking().in(sandbox);
      String askingRun = recording.asking().id();
      // One team has left out "tasuki setup", and its open runs must go on all the same.
      team.addToKeys(
          format == 3
              ? recording.keys().replace(", required-from:", " } # required-from:")
              : recording.keys());
      recording.plugin().ifPresent(_ -> team.addToKeys(flags.settings()));
      recording.unattended().ifPresent(_ -> team.addToPolicy(UnattendedRuns.POLICY));
      if (format > 2) {
        // The file is the same for every format, so only the first loads the whole library with it.
        team.addToKeys("shipped: [node-replace]\n");
      }
      String config = team.configuration();
      ChildProcess worker = team.worker("worker");
      ChildProcess starter = team.starter("starter");

      assertThat(Recovery.watching(sandbox).awaitEnd(recording.finishedRun()).state())
          .isEqualTo(RunState.DONE);
      assertThat(hanako.switches().toString()).contains(TeamRequests.FREEZE);
      List<String> notes = asking.awaitApprovalRequest(askingRun).progress().notes();
      assertThat(notes.toString().contains("keeps its faults in retries"))
          .as("%s", notes)
          .isEqualTo(format < 6);
      asking.approve(askingRun);
      assertThat(
              asking
                  .await(askingRun, "is held", view -> !view.open().held().isEmpty())
                  .open()
                  .held())
          .allMatch(held -> held.code().equals(RunbookError.FROZEN.id()));
      asking.assertUntouched();
      frozen.assertUntouched();
      hanako.freeze("lift");
      frozen.assertReplacedOnce(frozen.awaitEnd(frozenRun));
      asking.assertReplacedOnce(asking.awaitEnd(askingRun));

      recording.plugin().ifPresent(runs -> runs.finish(sandbox, flags));
      recording.unattended().ifPresent(runs -> runs.finish(sandbox, flags, clock.now()));

      String incident = recording.incident();
      JsonNode before = recording.incidentView();
      hanako.command(incident, "{\"type\":\"news\",\"text\":\"Tasuki was upgraded\"}");
      JsonNode after = hanako.incident(incident);
      assertThat(before.findValue("log")).isNotEmpty();
      assertThat(after.findValue("log")).containsAll(before.findValue("log"));
      assertThat(after.toString()).contains("Tasuki was upgraded");
      assertThat(after.findValue("duties")).hasSameSizeAs(before.findValue("duties"));
      assertThat(finalReportDue(after))
          .as("the end of day 30 in Tokyo; format 2 counted 720 hours")
          .isEqualTo(
              format == 2 ? endOfTheDayBefore(finalReportDue(before)) : finalReportDue(before));
      assertThat(incident).endsWith("-0001");
      assertThat(hanako.openIncident("Search is slow")).endsWith("-0002");

      assertThat(
              team.tasuki("audit", "verify", "--config", config, "--pin", recording.journalHead()))
          .contains("Intact");
      String oldBundle = stored.resolve(ReleaseRecording.BUNDLE).toString();
      String newBundle = folder.resolve("new.zip").toString();
      var _ = team.tasuki("evidence", "export", frozenRun, "--config", config, "--out", newBundle);
      for (String bundle : List.of(oldBundle, newBundle)) {
        assertThat(team.tasuki("evidence", "verify", bundle, "--config", config))
            .contains("from its start to its end");
      }
      TeamServers.leaveClassArchive(Program.STARTER, starter);
      TeamServers.leaveClassArchive(Program.WORKER, worker);
    }
  }

  @ParameterizedTest(name = "format {0}")
  @MethodSource("dev.tasuki.e2e.upgrade.ReleasedBuild#formatsWithSdkAndLocalRuns")
  void aLocalRunThatWasKilledDuringAScriptGoesOnWithThatScriptsOutput(
      int format, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    Path stored = folder.resolve("team");
    ShiftedClock clock = ShiftedClock.after(ReleaseRecording.unpack(format, stored).stoppedAt());
    LocalProject project =
        new LocalProject(
            stored, folder.resolve("cache"), clock.temporalIn(folder), clock.environment());
    project.adoptScripts();

    String printed = LocalProject.waits(project.run());

    // The next scripts were approved for the folder in which the recording was made.
    assertThat(printed)
        .contains("(first): local · done", "PRINTED=\"The script waits\\nfirst\"", "--approve");
    assertThat(project.lines()).containsExactly("first");
  }

  private static Instant endOfTheDayBefore(Instant time) {
    return time.atZone(ZoneId.of("Asia/Tokyo"))
        .truncatedTo(ChronoUnit.DAYS)
        .minusSeconds(1)
        .toInstant();
  }

  private static Instant finalReportDue(JsonNode incident) {
    return incident
        .findValue("duties")
        .valueStream()
        .filter(clock -> clock.at("/duty/name").asText().equals("appi-final"))
        .map(clock -> Instant.parse(clock.path("deadline").asText()))
        .findFirst()
        .orElseThrow();
  }

  private static void restoreCluster(Sandbox sandbox, ReleaseRecording recording) {
    assertThat(sandbox.kubernetes().nodes().toString())
        .as("the sandbox has other instances than it had; record the releases again")
        .contains(recording.frozen().instance(), recording.asking().instance());
    ((FakeKubernetes) sandbox.kubernetes()).restore(recording.cluster());
  }
}
