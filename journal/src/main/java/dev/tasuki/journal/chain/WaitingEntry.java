package dev.tasuki.journal.chain;

import dev.tasuki.journal.JournalEntry;
import dev.tasuki.json.Json;
import java.util.concurrent.CompletableFuture;

/** An entry on its way to the store. */
final class WaitingEntry {
  final String id;
  final String tag;
  final String json;

  /** False if the journal had its id before. Cancelled by a caller that no longer waits. */
  final CompletableFuture<Boolean> stored = new CompletableFuture<>();

  /** Whether it was in a segment that the store may have taken. */
  boolean sent;

  WaitingEntry(JournalEntry entry) {
    id = entry.id();
    tag = SignedHead.tagOf(entry.run());
    json = Json.write(entry);
  }
}
