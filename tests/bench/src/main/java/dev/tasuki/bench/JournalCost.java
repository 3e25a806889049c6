package dev.tasuki.bench;

import dev.tasuki.journal.chain.ChainedJournal;
import dev.tasuki.journal.chain.JournalSearch;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.store.JournalFolder;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.runs.signature.LineKey;
import io.temporal.worker.WorkerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The same runs with and without a journal in a folder. */
final class JournalCost {
  private static final Pattern WRITER = Pattern.compile("tasuki-journal.*");

  private JournalCost() {}

  static Journal journal(JournalStore store, InstantSource clock) {
    LineKey key = new LineKey("bench", Stage.KEYS.privateText());
    return new ChainedJournal(
        store,
        new ChainedJournal.Writer(
            "bench", key, List.of(key.publicText()), true, Duration.ofSeconds(30), clock));
  }

  /**
   * The sides take turns in being first, and all runs of a turn are at once. Each side keeps its
   * worker and has a namespace of its own, so that no task goes to the poll of a worker that has
   * ended.
   */
  static String table(int rounds, int runs, Path folder, Optional<String> address)
      throws IOException {
    JournalStore store =
        new JournalFolder(Files.createTempDirectory(Files.createDirectories(folder), "journal"));
    List<Segment.Cost> without = new ArrayList<>();
    List<Segment.Cost> with = new ArrayList<>();
    long warmSegments;
    long writerNanos;
    try (Journal journal = journal(store, InstantSource.system());
        Stage off = new Stage(Journal.NONE, address, "without", limits());
        Stage on = new Stage(journal, address, "with", limits())) {
      var _ = turn(off, Math.ceilDiv(runs, 2));
      var _ = turn(on, Math.ceilDiv(runs, 2));
      warmSegments = store.lastSegment();
      long before = Cpu.ofThreads(WRITER);
      for (int turn = 0; turn < rounds * 2; turn++) {
        if (turn % 4 == 0 || turn % 4 == 3) {
          with.add(turn(on, runs));
        } else {
          without.add(turn(off, runs));
        }
      }
      writerNanos = Cpu.ofThreads(WRITER) - before;
    }
    double all = rounds * (double) runs;
    long entries =
        JournalSearch.ofRun("").in(store).filter(row -> row.segment() > warmSegments).count();
    return """
    | %d at once | without | with a journal | × |
    | --- | --- | --- | --- |
    %s
    %s
    | entries a run | | %.1f | |
    | segments a run | | %.1f | |
    | CPU of the journal's threads for a run, ms | | %.2f | |
    """
        .formatted(
            runs,
            row("latency, p50, ms", Segment.Cost::whole, without, with),
            row("CPU of the JVM for a run, ms", Segment.Cost::process, without, with),
            entries / all,
            (store.lastSegment() - warmSegments) / all,
            writerNanos / 1e6 / all);
  }

  /**
   * Both sides at the same time, with half of the runs each. What changes the speed of the machine
   * then hits both alike. They share the processor, so this shows only what waiting for the journal
   * costs.
   */
  static String waits(int rounds, int runs, Path folder, Optional<String> address)
      throws IOException {
    JournalStore store =
        new JournalFolder(Files.createTempDirectory(Files.createDirectories(folder), "journal"));
    List<Segment.Cost> without = new ArrayList<>();
    List<Segment.Cost> with = new ArrayList<>();
    int half = Math.ceilDiv(runs, 2);
    try (Journal journal = journal(store, InstantSource.system());
        Stage off = new Stage(Journal.NONE, address, "without", limits());
        Stage on = new Stage(journal, address, "with", limits());
        ExecutorService sides = Executors.newFixedThreadPool(2)) {
      for (int round = 0; round <= rounds; round++) {
        var plain = CompletableFuture.supplyAsync(() -> measured(off, half), sides);
        var journalled = CompletableFuture.supplyAsync(() -> measured(on, half), sides);
        without.add(plain.join());
        with.add(journalled.join());
      }
    }
    // The first round warms up.
    without.removeFirst();
    with.removeFirst();
    return """
    | %d and %d at the same time | without | with a journal | × |
    | --- | --- | --- | --- |
    %s
    """
        .formatted(half, half, row("latency, p50, ms", Segment.Cost::whole, without, with));
  }

  /** The limits of a real worker. A task that waits for the journal occupies one of these slots. */
  private static WorkerOptions.Builder limits() {
    return WorkerOptions.newBuilder()
        .setMaxConcurrentActivityExecutionSize(50)
        .setMaxConcurrentWorkflowTaskExecutionSize(20);
  }

  private static Segment.Cost turn(Stage stage, int runs) {
    System.gc();
    return measured(stage, runs);
  }

  private static Segment.Cost measured(Stage stage, int runs) {
    return new Segment(stage, new ByRunbook("runbook", BenchRunbooks.changing()))
        .measure(UUID.randomUUID().toString(), runs, runs);
  }

  private static String row(
      String what,
      Function<Segment.Cost, Double> figure,
      List<Segment.Cost> without,
      List<Segment.Cost> with) {
    List<Double> off = without.stream().map(figure).toList();
    List<Double> on = with.stream().map(figure).toList();
    List<Double> ratios =
        IntStream.range(0, on.size()).mapToObj(round -> on.get(round) / off.get(round)).toList();
    return "| %s | %s | %s | **%s** |"
        .formatted(
            what,
            Measurements.of(off).text(),
            Measurements.of(on).text(),
            Measurements.of(ratios).text());
  }
}
