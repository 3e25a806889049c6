package dev.tasuki.journal.chain;

import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * One line of a segment.
 *
 * @param number in the whole journal, from 1
 * @param previous digest of the line of the entry before; empty in the first
 */
public record StoredEntry(long number, String previous, JournalEntry entry) {
  public StoredEntry {
    Objects.requireNonNull(previous);
    Objects.requireNonNull(entry);
  }

  /**
   * Reads a line.
   *
   * @throws RunbookException {@code JOURNAL_DAMAGED}
   */
  public static StoredEntry read(String line) {
    try {
      return Optional.ofNullable(Json.read(line, StoredEntry.class))
          .orElseThrow(IllegalArgumentException::new);
    } catch (IllegalArgumentException e) {
      throw new RunbookException(RunbookError.JOURNAL_DAMAGED, Text.of("journal.bad-line"), e);
    }
  }

  /** The digests that a detail names: none or one. */
  public List<String> named(String detail) {
    return entry.details().get(detail) instanceof String digest ? List.of(digest) : List.of();
  }
}
