package dev.tasuki.journal.chain;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Searches old segments for entries of the spool. Another process may have stored them long ago,
 * and a file may have been put back.
 *
 * @param trusted public keys of all writers
 */
record LookBack(JournalStore store, List<String> trusted) {
  /** How far the clocks of two writers may differ. */
  private static final Duration CLOCKS = Duration.ofMinutes(1);

  /** Marks as stored the entries that are found in a segment up to {@code through}. */
  void settle(List<WaitingEntry> entries, long through) throws IOException {
    long first = through + 1;
    for (WaitingEntry entry : entries) {
      first = Math.min(first, entry.absentThrough.orElse(through) + 1);
    }
    Optional<Instant> oldest =
        entries.stream()
            .filter(entry -> entry.absentThrough.isEmpty())
            .map(entry -> entry.queued)
            .min(Comparator.naturalOrder());
    if (oldest.isPresent()) {
      first = Math.min(first, firstSince(oldest.get().minus(CLOCKS), through));
    }
    Map<String, List<WaitingEntry>> open =
        entries.stream().collect(Collectors.groupingBy(entry -> entry.id));
    Iterator<JournalSegment> segments = ReadAhead.segments(store, first, through).iterator();
    while (!open.isEmpty() && segments.hasNext()) {
      SignedHead signed = segments.next().signed();
      for (SignedHead.Item item : signed.head().entries()) {
        if (open.containsKey(item.id()) && signed.flaws(Optional.empty(), trusted).isEmpty()) {
          open.remove(item.id()).forEach(entry -> entry.stored.complete(false));
        }
      }
    }
  }

  /** The first segment stored at this time or later; one beyond the last if there is none. */
  private long firstSince(Instant time, long last) throws IOException {
    if (last == 0 || storedAt(last).isBefore(time)) {
      return last + 1;
    }
    long low = 1;
    long high = last;
    while (low < high) {
      long middle = (low + high) / 2;
      if (storedAt(middle).isBefore(time)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private Instant storedAt(long segment) throws IOException {
    return SegmentSkim.read(store, segment).storedAt();
  }
}
