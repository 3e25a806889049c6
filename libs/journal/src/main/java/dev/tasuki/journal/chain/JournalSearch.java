package dev.tasuki.journal.chain;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.configuration.binding.CrossReferences;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.protocol.journal.RunEntries;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds entries by the indexes, and checks no signature. A text or list that is empty fits
 * everything.
 *
 * @param since included
 * @param until not included
 * @param run a whole id; its children fit too
 */
public record JournalSearch(
    Instant since,
    Instant until,
    List<String> kinds,
    String person,
    String target,
    String runbook,
    String run) {
  /** An entry is stored after it happened, unless clocks differ by more than this. */
  private static final Duration CLOCKS = Duration.ofDays(1);

  /** Enough for the first line of an index. */
  private static final int FIRST_LINE_BYTES = 32;

  /** All of one run. */
  public static JournalSearch ofRun(String run) {
    return new JournalSearch(Instant.EPOCH, Instant.MAX, List.of(), "", "", "", run);
  }

  static JournalSearch ofKinds(List<String> kinds) {
    return new JournalSearch(Instant.EPOCH, Instant.MAX, kinds, "", "", "", "");
  }

  /** What fits, in the order of the journal. The stream throws {@link UncheckedIOException}. */
  public Stream<JournalRow> in(JournalStore store) throws IOException {
    long last = store.lastSegment();
    long full = last / JournalNames.VOLUME;
    return ReadAhead.of(
            store,
            firstVolume(store, last),
            full,
            volume ->
                store
                    .read(JournalNames.index(volume))
                    // Nothing verifies an index of a volume that is not full.
                    .filter(_ -> volume < full)
                    .map(index -> candidates(volume, index))
                    .orElseGet(() -> withoutIndex(store, volume, last)))
        .flatMap(List::stream)
        .filter(this::fits)
        .map(row -> isOfPerson(row) ? row : StartRows.withOpener(row, store))
        .filter(this::isOfPerson);
  }

  private long firstVolume(JournalStore store, long last) throws IOException {
    long low = 0;
    long high = last / JournalNames.VOLUME;
    while (low < high) {
      long middle = (low + high) / 2;
      Instant closed = SegmentSkim.read(store, (middle + 1) * JournalNames.VOLUME).storedAt();
      if (closed.plus(CLOCKS).isBefore(since)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** What may fit in a full volume; empty if it has no index yet. */
  Optional<List<JournalRow>> inIndex(JournalStore store, long volume) throws IOException {
    return store.read(JournalNames.index(volume)).map(index -> candidates(volume, index));
  }

  /** Decodes only the lines in which a wanted word stands. */
  private List<JournalRow> candidates(long volume, byte[] index) {
    List<JournalRow> rows = new ArrayList<>();
    try {
      String first = new String(index, 0, Math.min(index.length, FIRST_LINE_BYTES), ISO_8859_1);
      if (Instant.ofEpochMilli(Long.parseLong(first, 0, first.indexOf('\n'), 10)).isAfter(until)) {
        return rows;
      }
      String bytes = new String(index, ISO_8859_1);
      for (String wanted : words()) {
        String word = new String(wanted.getBytes(UTF_8), ISO_8859_1);
        for (int at = bytes.indexOf(word); at >= 0; ) {
          int start = bytes.lastIndexOf('\n', at) + 1;
          int end = bytes.indexOf('\n', at);
          if (kindFits(bytes, start)) {
            rows.add(JournalRow.parse(new String(index, start, end - start, UTF_8)));
          }
          at = end < 0 ? end : bytes.indexOf(word, end);
        }
      }
      return words().size() == 1
          ? rows
          : rows.stream().distinct().sorted(Comparator.comparingLong(JournalRow::number)).toList();
    } catch (NumberFormatException | IndexOutOfBoundsException e) {
      throw new RunbookException(
          RunbookError.JOURNAL_DAMAGED,
          Text.of("journal.bad-index", JournalNames.index(volume)),
          e);
    }
  }

  private List<JournalRow> withoutIndex(JournalStore store, long volume, long last) {
    return inSegments(
        store,
        volume * JournalNames.VOLUME + 1,
        Math.min(last, (volume + 1) * JournalNames.VOLUME));
  }

  /** What may fit in these segments, both included. */
  List<JournalRow> inSegments(JournalStore store, long first, long last) {
    return ReadAhead.of(
            store, first, last, number -> SegmentSkim.read(store, number).rows(this::namesKind))
        .flatMap(List::stream)
        .toList();
  }

  private boolean namesKind(String line) {
    return kinds.isEmpty() || kinds.stream().anyMatch(line::contains);
  }

  /** A row that fits has one of these words; see {@link StartRows} for those of a person. */
  private List<String> words() {
    return person.isEmpty() || !run.isEmpty()
        ? List.of(word())
        : List.of(
            word(),
            person.startsWith(ApiSettings.CLIENT)
                ? RunEntries.BY_AGENT + person
                : "\t" + RunEntries.START + "\t" + CrossReferences.ALERT);
  }

  private String word() {
    return "\t"
        + Stream.of(run, person, runbook, target)
            .filter(word -> !word.isEmpty())
            .findFirst()
            .orElse(kinds.size() == 1 ? kinds.getFirst() : "");
  }

  private boolean kindFits(String index, int lineStart) {
    int start = lineStart;
    for (int cell = 0; cell < 3; cell++) {
      start = index.indexOf('\t', start) + 1;
    }
    return kinds.isEmpty() || kinds.contains(index.substring(start, index.indexOf('\t', start)));
  }

  private boolean isOfPerson(JournalRow row) {
    return person.isEmpty() || person.equals(row.person()) || StartRows.isOfAgent(row, person);
  }

  private boolean fits(JournalRow row) {
    return !row.at().isBefore(since)
        && row.at().isBefore(until)
        && (kinds.isEmpty() || kinds.contains(row.kind()))
        && (target.isEmpty() || target.equals(row.target()))
        && (runbook.isEmpty() || runbook.equals(row.runbook()))
        && (run.isEmpty() || (row.run() + ":").startsWith(run + ":"));
  }
}
