package dev.tasuki.e2e.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.e2e.HistoryLines;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.e2e.upgrade.ReleaseRecording.NodeRun;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.kubernetes.FakeKubernetes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Lets a release work with a journal and encrypted histories, and records what it stores for {@link
 * StoredStateIT}. {@code tools/release/record} runs this.
 */
@EnabledIfSystemProperty(named = "tasuki.record-formats", matches = ".+")
final class RecordReleasesIT {
  /** Long ago, so that a test which depends on a recording's age fails at once, and not later. */
  private static final Instant BEGINNING = Instant.parse("2025-06-02T01:00:00Z");

  /** What a worker knows of freezes may be so old, and nothing shows when it has heard. */
  private static final Duration FREEZE_TAKES_EFFECT = Duration.ofSeconds(5);

  static Stream<Integer> formats() {
    return Stream.of(System.getProperty("tasuki.record-formats").split(",", -1))
        .map(Integer::valueOf);
  }

  @ParameterizedTest(name = "format {0}")
  @MethodSource("formats")
  void aReleaseLeavesRunsAnIncidentAFreezeAndAJournal(
      int format, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    ReleasedBuild release = ReleasedBuild.fetch(format);
    Path stored = Files.createDirectory(folder.resolve("team"));
    ShiftedClock clock = ShiftedClock.after(BEGINNING);
    boolean hasSdk = ReleasedBuild.formatsWithSdkAndLocalRuns().contains(format);
    SandboxOptions options = SandboxOptions.quiet(ReleasedBuild.HOME, folder.resolve("sandbox"));
    try (ChildProcess temporal =
            clock.startTemporal(options, stored.resolve(ReleaseRecording.DATABASE));
        Sandbox sandbox =
            ShiftedClock.sandboxOn(temporal, options.withNodes(ReleaseRecording.NODES));
        FlagService flags = new FlagService(List.of());
        TeamServers team = new TeamServers(stored, sandbox, clock.environment())) {
      TeamRequests hanako = new TeamRequests(sandbox);
      var _ = team.runbooks();
      team.makeKeys(release);
      team.addToKeys(HistoryLines.of(stored, clock.now(), "history-1"));
      team.keepJournal();
      String keys = team.keys();
      if (hasSdk) {
        PluginRuns.install(team, release, folder.resolve("example"));
        team.addToKeys(flags.settings());
        leaveLocalRun(
            new LocalProject(
                stored, folder.resolve("cache"), clock.temporalIn(folder), clock.environment()),
            release);
      }
      if (format >= UnattendedRuns.FORMAT) {
        UnattendedRuns.install(team);
        team.addToPolicy(UnattendedRuns.POLICY);
      }
      String config = team.configuration();
      ChildProcess worker = team.worker(release, "released-worker");
      ChildProcess starter = team.starter(release, "released-starter");

      Optional<UnattendedRuns> unattended =
          format >= UnattendedRuns.FORMAT
              ? Optional.of(UnattendedRuns.begin(sandbox, flags, clock.now()))
              : Optional.empty();
      Recovery frozen = failNode(sandbox);
      Recovery asking = failNode(sandbox);
      // Before an instance is replaced, so that the nodes match the instances of a new sandbox.
      List<ObjectNode> cluster = ((FakeKubernetes) sandbox.kubernetes()).objects();
      Recovery finished = failNode(sandbox);
      String finishedRun = finished.begin();
      finished.assertReplacedOnce(finished.awaitEnd(finishedRun));
      String frozenRun = frozen.alert();
      var _ = frozen.awaitApprovalRequest(frozenRun);
      String askingRun = asking.alert();
      var _ = asking.awaitApprovalRequest(askingRun);
      hanako.freeze("declare");
      Await.pause(FREEZE_TAKES_EFFECT);
      String incident = hanako.openIncident("Checkout fails");
      hanako.command(incident, "{\"type\":\"aware\",\"trigger\":\"personal-data\"}");
      JsonNode incidentView = hanako.incident(incident);
      frozen.approve(frozenRun);
      var _ = frozen.await(frozenRun, "is held", view -> view.state() == RunState.HELD);
      String bundle = stored.resolve(ReleaseRecording.BUNDLE).toString();
      var _ =
          team.tasuki(
              release, "evidence", "export", finishedRun, "--config", config, "--out", bundle);
      String head = team.tasuki(release, "audit", "head", "--config", config).strip();

      Optional<PluginRuns> plugin =
          hasSdk ? Optional.of(PluginRuns.begin(sandbox, flags, worker)) : Optional.empty();

      List.of(worker, starter, temporal).forEach(TeamServers::stop);
      new ReleaseRecording(
              ReleasedBuild.commit(format),
              clock.now(),
              keys,
              cluster,
              finishedRun,
              NodeRun.of(frozenRun, frozen),
              NodeRun.of(askingRun, asking),
              incident,
              incidentView,
              head,
              plugin,
              unattended,
              flags.changes())
          .pack(format, stored);
    }
  }

  private static void leaveLocalRun(LocalProject project, ReleasedBuild release)
      throws IOException {
    project.killDuringTheScript(project.run(release, "--approve", project.begin(release)));
    project.letTheScriptEnd();
  }

  private static Recovery failNode(Sandbox sandbox) {
    Recovery failed = Recovery.ofSomeNode(sandbox);
    return new Recovery(
        sandbox,
        failed.node(),
        failed.instance(),
        failed.pods(),
        BEGINNING.minus(Duration.ofMinutes(15)));
  }
}
