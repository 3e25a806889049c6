package dev.tasuki.journal.chain;

import dev.tasuki.protocol.journal.JournalEntry;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps a rare kind of entries in memory, each as a journal key signed it. It reads the whole
 * journal once, through its indexes, and from then on what is added. Thread-safe.
 */
public final class FollowedEntries implements AutoCloseable {
  private final JournalStore store;
  private final List<String> keys;
  private final JournalSearch search;
  private final Set<String> texts;
  private volatile List<JournalEntry> entries = List.of();
  private long readThrough;

  /** Follows the entries of this kind that have one of these texts. It closes the store. */
  public FollowedEntries(
      JournalStore store, Collection<String> keys, String kind, Set<String> texts) {
    this.store = store;
    this.keys = List.copyOf(keys);
    this.search = JournalSearch.ofKinds(List.of(kind));
    this.texts = Set.copyOf(texts);
  }

  /** Reads to the end of the journal. It also throws what {@link VerifiedEntries} throws. */
  public synchronized void readOn() throws IOException {
    // Listing costs more than reading, and mostly nothing is new.
    if (readThrough > 0 && store.read(JournalNames.segment(readThrough + 1)).isEmpty()) {
      return;
    }
    long last = store.lastSegment();
    Stream<JournalRow> found =
        readThrough == 0
            ? search.in(store)
            : search.inSegments(store, readThrough + 1, last).stream();
    List<JournalRow> rows =
        found
            .filter(row -> row.segment() <= last && search.kinds().contains(row.kind()))
            .filter(row -> texts.contains(row.text()))
            .toList();
    entries = Stream.concat(entries.stream(), VerifiedEntries.of(store, rows, keys)).toList();
    readThrough = last;
  }

  /** Those that have been read, in the order of the journal. It never waits. */
  public List<JournalEntry> entries() {
    return entries;
  }

  @Override
  public void close() {
    store.close();
  }
}
