package dev.tasuki.protocol.journal;

import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Appends to the journal. Thread-safe. Entries are stored in the order of the calls, and one whose
 * id was stored recently, by any process, is not stored again.
 */
public interface Journal extends AutoCloseable {
  /** Where tasuki.yml configures none. */
  Journal NONE =
      new Journal() {
        @Override
        public void append(List<JournalEntry> entries) {}

        @Override
        public CompletableFuture<Void> report(JournalEntry entry) {
          return CompletableFuture.allOf();
        }
      };

  /**
   * For what must not happen without a record: call it first. Blocks for a few seconds at most.
   *
   * @throws dev.tasuki.values.error.RunbookException {@code JOURNAL_UNREACHABLE} if they are not
   *     known to be stored, unless tasuki.yml says to go on
   */
  void append(List<JournalEntry> entries);

  /** As {@link #append(List)}. */
  default void append(JournalEntry entry) {
    append(List.of(entry));
  }

  /** As {@link #append(List)}; false if somebody had stored an entry of this id before. */
  default boolean appendFirst(JournalEntry entry) {
    append(entry);
    return true;
  }

  /**
   * The ids with this prefix among the entries that any process has stored recently. Never blocks.
   */
  default Set<String> recentIds(String prefix) {
    return Set.of();
  }

  /** Waits a few seconds at most until {@link #recentIds} has what other processes have stored. */
  default void catchUp() {}

  /**
   * For what has happened already. Never blocks: the entry waits in the spool while the store is
   * away.
   *
   * @return done once it is stored, or at once where tasuki.yml says to go on; failed if too many
   *     wait
   */
  CompletableFuture<Void> report(JournalEntry entry);

  /**
   * As {@link #report}, before somebody is told that it is done. Returns when the entry would
   * outlive this process, or after two seconds; never fails.
   */
  default void keep(JournalEntry entry) {
    var _ = report(entry);
  }

  /** Stores a large text once under its digest, before any later entry. */
  default void attach(String digest, Supplier<String> text) {}

  /** Why nothing can be stored now; empty if all is well. */
  default Optional<Text> outage() {
    return Optional.empty();
  }

  /** Whether runs wait during an {@link #outage}; tasuki.yml may say to go on. */
  default boolean holdsRuns() {
    return false;
  }

  /** Why entries cannot wait on disk while the store is away; empty if nothing says so. */
  default Optional<Text> spoolProblem() {
    return Optional.empty();
  }

  @Override
  default void close() {}
}
