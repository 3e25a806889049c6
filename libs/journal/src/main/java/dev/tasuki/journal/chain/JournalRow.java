package dev.tasuki.journal.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.protocol.journal.JournalEntry;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** An entry without its details, as an index has it. */
public record JournalRow(
    long number,
    long segment,
    Instant at,
    String kind,
    String person,
    String target,
    String runbook,
    String run,
    String step,
    String text) {
  static List<JournalRow> of(long segment, List<StoredEntry> entries) {
    return entries.stream().map(stored -> of(stored.number(), segment, stored.entry())).toList();
  }

  private static JournalRow of(long number, long segment, JournalEntry entry) {
    return new JournalRow(
        number,
        segment,
        entry.at(),
        entry.kind(),
        entry.person(),
        entry.target(),
        entry.runbook(),
        entry.run(),
        entry.step(),
        entry.text());
  }

  /** Of a full volume, from the segments themselves. */
  static List<JournalRow> ofVolume(JournalStore store, long volume) {
    return ReadAhead.segments(
            store, volume * JournalNames.VOLUME + 1, (volume + 1) * JournalNames.VOLUME)
        .flatMap(segment -> of(segment.signed().head().segment(), segment.entries()).stream())
        .toList();
  }

  /** The earliest time, then a line for each row. The same rows always give the same bytes. */
  static byte[] index(List<JournalRow> rows) {
    StringBuilder text = new StringBuilder();
    text.append(rows.stream().mapToLong(row -> row.at.toEpochMilli()).min().orElse(0)).append('\n');
    rows.forEach(row -> text.append(row.line()).append('\n'));
    return text.toString().getBytes(UTF_8);
  }

  /** Reads the details of the entry from its segment. */
  public Map<String, Object> details(JournalStore store) throws IOException {
    return JournalSegment.read(store, segment).entries().stream()
        .filter(it -> it.number() == number)
        .findFirst()
        .<Map<String, Object>>map(it -> it.entry().details())
        .orElse(Map.of());
  }

  JournalRow by(String other) {
    return new JournalRow(number, segment, at, kind, other, target, runbook, run, step, text);
  }

  private String line() {
    return number
        + "\t"
        + segment
        + "\t"
        + at.toEpochMilli()
        + "\t"
        + String.join("\t", kind, person, target, runbook, run, step, text);
  }

  static JournalRow parse(String line) {
    String[] cells = line.split("\t", -1);
    return new JournalRow(
        Long.parseLong(cells[0]),
        Long.parseLong(cells[1]),
        Instant.ofEpochMilli(Long.parseLong(cells[2])),
        cells[3],
        cells[4],
        cells[5],
        cells[6],
        cells[7],
        cells[8],
        cells[9]);
  }
}
