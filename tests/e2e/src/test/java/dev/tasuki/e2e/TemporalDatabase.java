package dev.tasuki.e2e;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.Sandbox;
import io.temporal.api.history.v1.History;
import io.temporal.api.history.v1.HistoryEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;

/** The SQLite file of a sandbox's Temporal server, while that is stopped. */
record TemporalDatabase(Sandbox sandbox) {
  private static final String SQL =
      """
      import sqlite3, sys
      with sqlite3.connect(sys.argv[1]) as database:
          for statement in sys.stdin:
              for row in database.execute(statement):
                  print(*row)
      """;

  /** Edits the events of all histories, and says how many rows that changed. */
  int edit(Consumer<HistoryEvent.Builder> change) throws IOException, InterruptedException {
    List<String> updates = new ArrayList<>();
    for (String row : execute(List.of("select rowid, hex(data) from history_node"))) {
      String[] columns = row.split(" ", -1);
      History before = History.parseFrom(HexFormat.of().parseHex(columns[1]));
      History.Builder after = before.toBuilder();
      after.getEventsBuilderList().forEach(change);
      if (!after.build().equals(before)) {
        updates.add(
            "update history_node set data = x'%s' where rowid = %s"
                .formatted(HexFormat.of().formatHex(after.build().toByteArray()), columns[0]));
      }
    }
    execute(updates);
    return updates.size();
  }

  /** Takes a backup, which the server may run during. */
  void backUp() throws IOException, InterruptedException {
    execute(List.of("vacuum into '" + backup() + "'"));
  }

  void restore() throws IOException {
    for (String beside : List.of("-wal", "-shm")) {
      Files.deleteIfExists(sandbox.folder().resolve("temporal.db" + beside));
    }
    Files.move(
        backup(), sandbox.folder().resolve("temporal.db"), StandardCopyOption.REPLACE_EXISTING);
  }

  private Path backup() {
    return sandbox.folder().resolve("backup.db");
  }

  private List<String> execute(List<String> statements) throws IOException, InterruptedException {
    Path python = TestingTasuki.tools().fetch().python();
    Path input = Files.write(sandbox.folder().resolve("statements.sql"), statements);
    ProcessBuilder sqlite =
        new ProcessBuilder(
            python.toString(), "-c", SQL, sandbox.folder().resolve("temporal.db").toString());
    return ProgramOutput.of(sqlite.redirectInput(input.toFile())).ofSuccess().lines().toList();
  }
}
