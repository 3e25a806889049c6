package dev.tasuki.journal.chain;

import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** An entry on its way to the store. */
final class WaitingEntry {
  private static final AtomicLong SEQUENCE = new AtomicLong();

  final long sequence = SEQUENCE.incrementAndGet();
  final long queuedNanos = System.nanoTime();
  final Instant queued;
  final String id;
  final String tag;
  final String json;

  /** False if the journal had its id before. Cancelled by a caller that no longer waits. */
  final CompletableFuture<Boolean> stored = new CompletableFuture<>();

  /** Done once it is stored or in the spool. */
  final CompletableFuture<Boolean> kept = stored.copy();

  /** Whether it was in a segment that the store may have taken. */
  boolean sent;

  /** No process has stored it from the spool up to this segment; empty if that is not known. */
  OptionalLong absentThrough;

  WaitingEntry(JournalEntry entry, Instant now, OptionalLong lastSegment) {
    queued = now;
    id = entry.id();
    tag = SignedHead.tagOf(entry.run());
    json = Json.write(entry);
    absentThrough = lastSegment;
  }

  WaitingEntry(SpooledEntry entry) {
    queued = entry.queued();
    id = entry.id();
    tag = entry.tag();
    json = entry.json();
    absentThrough = OptionalLong.empty();
  }
}
