package dev.tasuki.worker.diagnosis;

import dev.tasuki.configuration.installation.DiagnoseRequest;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Runs {@code tasuki diagnose --snapshot} in this JVM. */
public final class SnapshotCommand {
  private SnapshotCommand() {}

  /** Returns what it prints. */
  public static String diagnose(Snapshot snapshot, Path file) throws IOException {
    Files.writeString(
        file, Json.write(Map.of("format", "tasuki-snapshot", "version", 2, "snapshot", snapshot)));
    StringWriter printed = new StringWriter();
    PrintWriter out = new PrintWriter(printed);
    var _ =
        new DiagnoseApplication(Map.of(), out, out, Duration.ZERO)
            .run(
                new DiagnoseRequest(
                    Optional.empty(),
                    "",
                    Optional.of(file.toString()),
                    Optional.empty(),
                    Optional.empty(),
                    false,
                    List.of(),
                    false,
                    Optional.empty(),
                    new TreeMap<>(),
                    List.of(),
                    Optional.empty()));
    return printed.toString();
  }
}
