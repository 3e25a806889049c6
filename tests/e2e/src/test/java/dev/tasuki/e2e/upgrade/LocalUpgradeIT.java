package dev.tasuki.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This version continues what the {@code tasuki run} of a release has left unfinished. */
@OnlyInLongSuite
@Tag(LongSuite.UPGRADE)
final class LocalUpgradeIT {
  private static final String FORMATS =
      "dev.tasuki.e2e.upgrade.ReleasedBuild#formatsWithSdkAndLocalRuns";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private LocalProject project() throws IOException {
    return new LocalProject(
        folder, folder.resolve("cache"), ShiftedClock.pinnedTemporal(), Map.of());
  }

  @ParameterizedTest(name = "format {0}")
  @MethodSource(FORMATS)
  void theDigestThatTheReleasePrintedApprovesItsRequest(int format) throws IOException {
    ReleasedBuild release = ReleasedBuild.fetch(format);
    LocalProject project = project();
    String digest = project.begin(release);
    project.shell("rm proceed; echo >proceed");

    var _ = ProgramOutput.of(project.run("--approve", digest)).ofSuccess();

    assertThat(project.lines())
        .containsExactly("first", "second", "third, after The script waits", "first");
  }

  @ParameterizedTest(name = "format {0}")
  @MethodSource(FORMATS)
  void aScriptThatOutlivedTheReleaseIsFollowedToItsEnd(int format) throws IOException {
    ReleasedBuild release = ReleasedBuild.fetch(format);
    LocalProject project = project();
    project.killDuringTheScript(project.run(release, "--approve", project.begin(release)));

    Process continued = project.run().redirectErrorStream(true).start();
    try (BufferedReader output = continued.inputReader()) {
      assertThat(output.lines().anyMatch(line -> line.contains("The script waits"))).isTrue();
      project.letTheScriptEnd();
      String rest = output.readAllAsString();
      assertThat(continued.onExit().join().exitValue()).as(rest).isZero();
    } finally {
      continued.destroyForcibly();
    }

    assertThat(project.lines())
        .containsExactly("first", "second", "third, after The script waits", "first");
  }

  @ParameterizedTest(name = "format {0}")
  @MethodSource(FORMATS)
  void aRollbackOfScriptsGoesOnAtTheUndoThatFailed(int format) throws IOException {
    ReleasedBuild release = ReleasedBuild.fetch(format);
    LocalProject project = project();
    String digest = project.begin(release);
    project.shell("rm proceed; echo >proceed; touch broken");
    String held = LocalProject.waits(project.run(release, "--approve", digest));
    project.shell("rm broken");

    String retry = LocalProject.found("--answer (\\w+=retry)", held);
    ProgramOutput ended = ProgramOutput.of(project.run("--answer", retry));

    assertThat(ended.code()).as(ended.text()).isOne();
    assertThat(project.lines()).containsExactly("first", "second", "undo first", "undo second");
  }
}
