package dev.tasuki.journal.chain;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.protocol.journal.IncidentEntries;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the journal has of one incident: its log, the commands sent to it or refused, and its runs.
 * Of a restricted incident it has nothing that names it.
 *
 * @param rows of the incident itself, in the order of the journal
 * @param runs the ids of the outermost runs
 */
public record IncidentTrail(String id, List<JournalRow> rows, Set<String> runs) {
  private static final String REQUEST = "request";
  private static final List<String> REFUSALS = List.of("refusal", "late-click");

  /**
   * Finds it.
   *
   * @param id whole, in capitals
   * @throws RunbookException {@code INCIDENT_UNKNOWN}
   */
  public static IncidentTrail of(String id, JournalStore store) throws IOException {
    List<String> kinds =
        Stream.concat(Stream.of(IncidentEntries.KIND, REQUEST), REFUSALS.stream()).toList();
    Map<Long, List<JournalRow>> candidates =
        JournalSearch.ofKinds(kinds)
            .in(store)
            .filter(row -> mayBeOf(id, row))
            .collect(Collectors.groupingBy(JournalRow::segment, TreeMap::new, Collectors.toList()));
    List<JournalRow> rows = new ArrayList<>();
    Set<String> runs = new TreeSet<>();
    for (Map.Entry<Long, List<JournalRow>> segment : candidates.entrySet()) {
      for (StoredEntry stored : JournalSegment.read(store, segment.getKey()).entries()) {
        if (isOf(id, stored.entry())) {
          segment.getValue().stream()
              .filter(row -> row.number() == stored.number())
              .forEach(rows::add);
          joined(stored.entry()).ifPresent(runs::add);
        }
      }
    }
    if (rows.stream().noneMatch(row -> row.kind().equals(IncidentEntries.KIND))) {
      throw new RunbookException(
          RunbookError.INCIDENT_UNKNOWN, Text.of("journal.incident", JournalEntry.line(id)));
    }
    return new IncidentTrail(id, rows, runs);
  }

  /** An index has no details, so the text narrows down which segments are read. */
  private static boolean mayBeOf(String id, JournalRow row) {
    return row.run().isEmpty()
        && (REFUSALS.contains(row.kind())
            ? row.text().startsWith(IncidentEntries.KIND)
            : row.text().contains(id));
  }

  /** Whether an entry is one of the incident itself. */
  public static boolean isOf(String id, JournalEntry entry) {
    Map<String, Object> details = entry.details();
    if (entry.kind().equals(REQUEST)) {
      return details.get("signed") instanceof Map<?, ?> signed
          && signed.get("body") instanceof Map<?, ?> body
          && id.equals(body.get(IncidentEntries.KIND));
    }
    return entry.run().isEmpty()
        && id.equals(details.get(REFUSALS.contains(entry.kind()) ? "about" : IncidentEntries.KIND));
  }

  /** A field of the log entry that an entry of the journal holds. */
  public static Optional<String> logged(JournalEntry entry, String field) {
    return entry.kind().equals(IncidentEntries.KIND)
            && entry.details().get("entry") instanceof Map<?, ?> logged
        ? Optional.ofNullable(logged.get(field)).map(String::valueOf)
        : Optional.empty();
  }

  /** The outermost run that this entry adds to its incident. */
  public static Optional<String> joined(JournalEntry entry) {
    return logged(entry, "kind")
        .filter(IncidentEntry.Kind.RUN_JOINED.word()::equals)
        .flatMap(_ -> logged(entry, "subject"))
        .map(SignedHead::rootOf);
  }

  /** Whether a row is of the incident, or of one of its runs. */
  public boolean has(JournalRow row) {
    return row.run().isEmpty()
        ? Collections.binarySearch(rows, row, Comparator.comparingLong(JournalRow::number)) >= 0
        : runs.contains(SignedHead.rootOf(row.run()));
  }
}
