package dev.tasuki.journal.bundle;

import dev.tasuki.journal.chain.StoredEntry;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.protocol.journal.RunEntries;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One run in a bundle. There are several where its id was used again after Temporal had lost or
 * forgotten it.
 *
 * @param firstRunId empty where no entry names it
 * @param started absent if its start is not in the bundle
 * @param ended absent if its end is not in the bundle, or the run went on after it, as after a
 *     reset or a restored database
 */
public record BundledRun(String firstRunId, Optional<Instant> started, Optional<Instant> ended) {
  /**
   * Entry kinds that only an open run writes. Requests, reviews and refusals can also follow the
   * end of a run.
   */
  private static final Set<String> PROGRESS =
      Set.of(
          RunEntries.START,
          "question",
          "form",
          "hold",
          "decision",
          "break-glass",
          "answer",
          "intent",
          "evidence",
          RunEntries.END);

  boolean whole() {
    return started.isPresent() && ended.isPresent();
  }

  /** The runs of this id, without their children. */
  static List<BundledRun> among(String run, List<StoredEntry> entries) {
    List<StoredEntry> progress =
        entries.stream()
            .filter(one -> one.entry().run().equals(run) && PROGRESS.contains(one.entry().kind()))
            .toList();
    List<StoredEntry> starts = ofKind(RunEntries.START, progress);
    Map<String, List<StoredEntry>> byRun = new LinkedHashMap<>();
    for (StoredEntry one : progress) {
      byRun.computeIfAbsent(firstRunId(one, starts), _ -> new ArrayList<>()).add(one);
    }
    return byRun.entrySet().stream().map(one -> of(one.getKey(), one.getValue())).toList();
  }

  /** An entry that does not name its run belongs to the one that started last before it. */
  private static String firstRunId(StoredEntry one, List<StoredEntry> starts) {
    return named(one)
        .or(() ->
            starts.stream()
                .flatMap(start -> named(start).stream())
                .filter(id -> RunEntries.isEndOf(one.entry(), id))
                .findFirst())
        .or(() ->
            starts.reversed().stream()
                .filter(start -> !isBefore(one, start))
                .findFirst()
                .flatMap(BundledRun::named))
        .orElse("");
  }

  private static Optional<String> named(StoredEntry one) {
    return one.named(RunEntries.FIRST_RUN_ID).stream().findFirst().map(JournalEntry::line);
  }

  private static BundledRun of(String firstRunId, List<StoredEntry> own) {
    return new BundledRun(
        firstRunId,
        ofKind(RunEntries.START, own).stream().findFirst().map(start -> start.entry().at()),
        ofKind(RunEntries.END, own).stream()
            .filter(end -> own.stream().noneMatch(other -> isBefore(end, other)))
            .findFirst()
            .map(end -> end.entry().at()));
  }

  /** Neither order is enough alone: the spool stores entries late, and clocks differ. */
  private static boolean isBefore(StoredEntry one, StoredEntry other) {
    return one.number() < other.number() && one.entry().at().isBefore(other.entry().at());
  }

  private static List<StoredEntry> ofKind(String kind, List<StoredEntry> entries) {
    return entries.stream().filter(one -> one.entry().kind().equals(kind)).toList();
  }
}
