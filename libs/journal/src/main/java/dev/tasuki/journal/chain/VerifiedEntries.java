package dev.tasuki.journal.chain;

import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The entries behind the rows of a search, each as a journal key signed it. */
public final class VerifiedEntries {
  private VerifiedEntries() {}

  /**
   * In the order of the rows. The stream throws {@link java.io.UncheckedIOException}, and {@code
   * JOURNAL_DAMAGED} for a segment that does not verify.
   */
  public static Stream<JournalEntry> of(
      JournalStore store, List<JournalRow> rows, Collection<String> keys) {
    return ReadAhead.of(store, 0, rows.size() - 1L, at -> read(store, rows.get((int) at), keys));
  }

  private static JournalEntry read(JournalStore store, JournalRow row, Collection<String> keys)
      throws IOException {
    JournalSegment segment = JournalSegment.read(store, row.segment());
    List<Text> flaws = segment.flaws(Optional.empty(), keys);
    if (!flaws.isEmpty()) {
      throw JournalSegment.damaged(flaws.getFirst());
    }
    return segment.entries().stream()
        .filter(stored -> stored.number() == row.number())
        .map(StoredEntry::entry)
        .findFirst()
        .orElseThrow(() ->
            JournalSegment.damaged(Text.of("segment.bad-entry", row.number(), row.segment())));
  }
}
