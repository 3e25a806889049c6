package dev.tasuki.cli.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TemporalProgramTest {
  @TempDir Path folder;

  /** Prints its version as the build of conda-forge does. */
  private Path program(String server) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("temporal-" + server),
            "#!/bin/sh\necho 'temporal version 0.0.0-DEV (Server %s, UI 2.49.1)'"
                .formatted(server));
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void onlyTheMinorVersionThatWroteADatabaseOpensIt() throws IOException {
    Path database = Files.createFile(folder.resolve("temporal.db"));
    TemporalProgram.choose(List.of(program("1.31.0")), database).recordFor(database);
    Path newer = program("1.32.0");
    Path older = program("1.3.1");
    Path patched = program("1.31.2");

    assertThat(TemporalProgram.choose(List.of(newer, patched), database).path()).isEqualTo(patched);
    assertThatThrownBy(() -> TemporalProgram.choose(List.of(newer, older), database))
        .hasMessageContainingAll("Server 1.31", "(1.32)", "(1.3)", "temporal.db.version");

    Files.delete(database);
    assertThat(TemporalProgram.choose(List.of(newer, patched), database).path()).isEqualTo(newer);
  }

  @Test
  void thePinnedVersionOpensADatabaseOfAnEarlierDemoUnlessItsOwnVersionIsThere()
      throws IOException {
    Path database = Files.createFile(folder.resolve("temporal.db"));
    Path own = program("1.32.0");
    TemporalProgram.choose(List.of(own), database).recordFor(database);
    Path pinned = program("1.31.0");
    Path older = program("1.30.0");

    assertThat(TemporalProgram.choose(List.of(pinned, own), database).path()).isEqualTo(own);
    assertThat(TemporalProgram.choose(List.of(older, pinned), database).path()).isEqualTo(pinned);
    assertThatThrownBy(() -> TemporalProgram.choose(List.of(older), database))
        .hasMessageContainingAll("Server 1.32", "(1.30)");
  }

  @Test
  void aProgramOfAnUnknownVersionOpensNothing() throws IOException {
    List<Path> candidates = List.of(program("unknown"), folder.resolve("removed"));

    assertThatThrownBy(() -> TemporalProgram.choose(candidates, folder.resolve("temporal.db")))
        .hasMessageContainingAll("--version", "temporal-unknown");
  }
}
