package dev.tasuki.workflows.pause.recovery;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.journal.JournalEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An empty file in the payload store for each revision of the board that was in force. They tell a
 * lost or restored database from a new one, also without a journal. No file is ever replaced, so a
 * backup that is copied over them hides none.
 */
final class RevisionMarks {
  private final Optional<Path> folder;

  RevisionMarks(TasukiConfiguration configuration) {
    String namespace = JournalEntry.shortDigest(configuration.temporal().namespace());
    this.folder =
        configuration.evidence().map(store -> store.resolve("switches").resolve(namespace));
  }

  /** Whether there is a payload store to keep them in. */
  boolean kept() {
    return folder.isPresent();
  }

  /**
   * Empty if there is none.
   *
   * @throws RunbookException {@code SWITCHES_UNKNOWN}
   */
  Optional<Integer> highest() {
    if (folder.filter(Files::isDirectory).isEmpty()) {
      return Optional.empty();
    }
    try (Stream<Path> files = Files.list(folder.get())) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.matches("[0-9]{1,9}"))
          .map(Integer::valueOf)
          .max(Integer::compare);
    } catch (IOException e) {
      throw new RunbookException(
          RunbookError.SWITCHES_UNKNOWN, "what is paused could not be read: " + e, e);
    }
  }

  void add(int revision) throws IOException {
    if (folder.isPresent()) {
      Path marks = Files.createDirectories(folder.get());
      Files.write(marks.resolve(Integer.toString(revision)), new byte[0]);
    }
  }
}
