package dev.tasuki.bench;

import dev.tasuki.journal.Journal;
import dev.tasuki.journal.chain.ChainedJournal;
import dev.tasuki.journal.chain.JournalSearch;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.store.JournalFolder;
import dev.tasuki.signature.LineKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/** The same runs with and without a journal in a folder, in turns of which is first. */
final class JournalCost {
  private JournalCost() {}

  static Journal journal(JournalStore store, InstantSource clock) {
    LineKey key = new LineKey("bench", Stage.KEYS.privateText());
    return new ChainedJournal(
        store,
        new ChainedJournal.Writer(
            "bench", key, List.of(key.publicText()), true, Duration.ofSeconds(30), clock));
  }

  /** All runs of a round are at once. One round before them warms up. */
  static String table(int rounds, int runs, Path folder, Optional<String> address)
      throws IOException {
    JournalStore store =
        new JournalFolder(Files.createTempDirectory(Files.createDirectories(folder), "journal"));
    List<Double> without = new ArrayList<>();
    List<Double> with = new ArrayList<>();
    try (Journal journal = journal(store, InstantSource.system())) {
      var _ = millis(journal, runs, address);
      for (int turn = 0; turn < rounds * 2; turn++) {
        boolean on = turn % 4 == 0 || turn % 4 == 3;
        (on ? with : without).add(millis(on ? journal : Journal.NONE, runs, address));
      }
    }
    List<Double> ratios =
        IntStream.range(0, rounds).mapToObj(round -> with.get(round) / without.get(round)).toList();
    double all = (rounds + 1.0) * runs;
    return """
        | %d at once | without | with a journal | × | entries a run | segments a run |
        | --- | --- | --- | --- | --- | --- |
        | latency, p50, ms | %s | %s | **%s** | %.1f | %.1f |
        """
        .formatted(
            runs,
            Figures.of(without).text(),
            Figures.of(with).text(),
            Figures.of(ratios).text(),
            JournalSearch.ofRun("").in(store).count() / all,
            store.lastSegment() / all);
  }

  private static double millis(Journal journal, int runs, Optional<String> address) {
    System.gc();
    try (Stage stage = new Stage(journal, address)) {
      return new Segment(stage, new ByRunbook("runbook", BenchRunbooks.changing()))
          .measure(UUID.randomUUID().toString(), runs, runs)
          .whole();
    }
  }
}
