package dev.tasuki.workflows.pause.recovery;

import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.Optional;

/**
 * An empty file in the payload store for each revision of the board that was in force. They tell a
 * lost or restored database from a new one, also without a journal. No file is ever replaced, so a
 * backup that is copied over them hides none.
 */
final class RevisionMarks {
  private final Optional<SharedStore> store;
  private final String folder;

  RevisionMarks(Optional<SharedStore> store, String namespace) {
    this.store = store;
    this.folder = "switches/" + JournalEntry.shortDigest(namespace);
  }

  /** Whether there is a payload store to keep them in. */
  boolean kept() {
    return store.isPresent();
  }

  /**
   * Empty if there is none.
   *
   * @throws RunbookException {@code SWITCHES_UNKNOWN}
   */
  Optional<Integer> highest() {
    if (store.isEmpty()) {
      return Optional.empty();
    }
    try {
      return store.get().list(folder).stream()
          .filter(name -> name.matches("[0-9]{1,9}"))
          .map(Integer::valueOf)
          .max(Integer::compare);
    } catch (IOException e) {
      throw new RunbookException(RunbookError.SWITCHES_UNKNOWN, Text.of("pause.unreadable", e), e);
    }
  }

  void add(int revision) throws IOException {
    if (store.isPresent()) {
      store.get().write(folder + "/" + revision, new byte[0]);
    }
  }
}
