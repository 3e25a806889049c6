package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.journal.chain.JournalSearch;
import dev.tasuki.journal.store.JournalFolder;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.Sandbox;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The logs, journal and payloads in the folder of a sandbox. */
record WrittenBySandbox(Sandbox sandbox) {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** Waits until a line of the files in this folder of the sandbox has all these texts. */
  void awaitLine(String folder, String... texts) {
    assertThat(
            Await.until(
                PATIENCE,
                () ->
                    textOf(folder)
                        .lines()
                        .anyMatch(line -> Stream.of(texts).allMatch(line::contains))))
        .as("%s has %s", folder, List.of(texts))
        .isTrue();
  }

  String textOf(String folder) {
    return textOf(sandbox.folder().resolve(folder).toFile());
  }

  /** Files that are still being written are renamed at any moment. */
  private static String textOf(File file) {
    File[] inside = file.listFiles((_, name) -> !name.endsWith(".part"));
    try {
      return inside == null
          ? Files.readString(file.toPath(), StandardCharsets.ISO_8859_1)
          : Stream.of(inside).map(one -> textOf(one)).collect(Collectors.joining());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Kind, step and person of each entry. */
  List<String> journalled(String run) {
    try {
      return JournalSearch.ofRun(run)
          .in(new JournalFolder(sandbox.folder().resolve("journal")))
          .map(row ->
              ((row.kind() + " " + row.step()).strip()
                      + " "
                      + (row.kind().matches("intent|outcome") ? "" : row.person()))
                  .strip())
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
