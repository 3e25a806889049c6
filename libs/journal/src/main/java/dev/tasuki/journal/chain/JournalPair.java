package dev.tasuki.journal.chain;

import com.google.common.collect.Iterators;
import com.google.common.collect.Streams;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The journal of this side and, after a failover, that of the other, read as one. Each is a chain
 * of its own, so the number of a row is unique only within its journal.
 */
public record JournalPair(JournalStore own, Optional<JournalStore> other) {
  /** What fits, merged by time. The stream throws {@link java.io.UncheckedIOException}. */
  public Stream<JournalRow> search(JournalSearch search) throws IOException {
    Stream<JournalRow> here = search.in(own);
    if (other.isEmpty()) {
      return here;
    }
    Stream<JournalRow> there = search.in(other.get());
    return Streams.stream(
            Iterators.mergeSorted(
                List.of(there.iterator(), here.iterator()), Comparator.comparing(JournalRow::at)))
        .onClose(here::close)
        .onClose(there::close);
  }

  /** Reads the details of a row from the journal that has it. */
  public Map<String, Object> details(JournalRow row) throws IOException {
    return row.details(other.isPresent() && !has(own, row) ? other.get() : own);
  }

  private static boolean has(JournalStore store, JournalRow row) throws IOException {
    return JournalSegment.find(store, row.segment())
        .filter(segment -> JournalRow.of(row.segment(), segment.entries()).contains(row))
        .isPresent();
  }
}
