package dev.tasuki.e2e.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes what a release left in the folder of {@link TeamServers}, and is archived with that
 * folder. Its keys were made for the recording, and protect nothing else.
 *
 * @param keys the lines of {@code tasuki.yml} that name them
 * @param cluster the objects of the fake cluster, to whose UIDs the approvals are bound
 * @param frozen was approved, and is held by a freeze
 * @param asking waits for its approval
 * @param incidentView what the release's API answered for the incident
 * @param journalHead what its {@code tasuki audit head} printed
 * @param plugin absent if the release had no SDK
 * @param unattended absent if the release had no standing approvals
 * @param flags the changes that the plug-in has made
 */
record ReleaseRecording(
    String commit,
    Instant stoppedAt,
    String keys,
    List<ObjectNode> cluster,
    String finishedRun,
    NodeRun frozen,
    NodeRun asking,
    String incident,
    JsonNode incidentView,
    String journalHead,
    Optional<PluginRuns> plugin,
    Optional<UnattendedRuns> unattended,
    List<FlagService.Change> flags) {
  static final int NODES = 30;
  static final String DATABASE = "temporal.db";
  static final String BUNDLE = "finished-run.zip";

  private static final String DESCRIPTION = "recording.json";

  /** Drops the stopped server's ports and path. The next server writes its own. */
  private static final String COMPACT =
      """
      import sqlite3, sys
      sqlite3.connect(sys.argv[1]).executescript(
          "DELETE FROM cluster_membership; DELETE FROM cluster_metadata_info;"
          "PRAGMA journal_mode = delete; VACUUM")
      """;

  /** An open run, and the node that it is to replace. */
  record NodeRun(String id, String node, String instance, List<String> pods, Instant since) {
    static NodeRun of(String id, Recovery recovery) {
      return new NodeRun(
          id, recovery.node(), recovery.instance(), recovery.pods(), recovery.since());
    }

    Recovery in(Sandbox sandbox) {
      return new Recovery(sandbox, node, instance, pods, since);
    }
  }

  /** Archives a folder whose processes have stopped, without their own settings and logs. */
  void pack(int format, Path folder) throws IOException {
    Files.writeString(folder.resolve(DESCRIPTION), Json.write(this));
    try (Stream<Path> files = Files.walk(folder)) {
      files
          .filter(file -> file.endsWith(DATABASE))
          .toList()
          .forEach(database -> run("python3", "-c", COMPACT, database.toString()));
    }
    run(
        "tar",
        "-czf",
        archive(format).toString(),
        "--directory=" + folder,
        "--owner=0",
        "--group=0",
        "--exclude=*.yml",
        "--exclude=*.log",
        ".");
  }

  static ReleaseRecording unpack(int format, Path folder) throws IOException {
    assertThat(archive(format)).as("run tools/release/record %d", format).exists();
    run("tar", "-xzf", archive(format).toString(), "--directory=" + Files.createDirectory(folder));
    return Json.read(Files.readString(folder.resolve(DESCRIPTION)), ReleaseRecording.class);
  }

  private static Path archive(int format) {
    return ReleasedBuild.HOME.resolve(
        "tests/e2e/src/test/resources/released/format-" + format + ".tar.gz");
  }

  private static void run(String... command) {
    var _ = ProgramOutput.of(List.of(command)).ofSuccess();
  }
}
