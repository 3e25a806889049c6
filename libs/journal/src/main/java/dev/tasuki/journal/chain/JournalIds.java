package dev.tasuki.journal.chain;

import dev.tasuki.incidents.model.IncidentIds;
import dev.tasuki.protocol.journal.IncidentEntries;
import dev.tasuki.protocol.journal.RunEntries;
import dev.tasuki.protocol.journal.UsedIds;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the journal's ids in memory. It reads the whole journal once, through its indexes, and from
 * then on what is added. It checks no signature: a false entry can only make an id be skipped.
 */
public final class JournalIds implements UsedIds {
  private static final Logger LOG = LoggerFactory.getLogger(JournalIds.class);
  private static final JournalSearch WANTED =
      JournalSearch.ofKinds(List.of(RunEntries.START, IncidentEntries.KIND));

  /** Periodic reads keep a caller's wait short. */
  private static final Duration BETWEEN_READS = Duration.ofMinutes(1);

  /** A storm of alerts shares one read. No database is lost and replaced within this time. */
  private static final Duration FRESH = Duration.ofSeconds(1);

  /** A caller waits as long as the store answers, and gives up after this much silence. */
  private static final Duration PATIENCE = Duration.ofSeconds(4);

  private static final int SEGMENTS_AT_ONCE = 50;

  private final JournalStore store;
  private final LongSupplier nanos;
  private final Set<String> runs = ConcurrentHashMap.newKeySet();
  private final Map<Integer, Integer> lastIncidents = new ConcurrentHashMap<>();
  private final ScheduledExecutorService reader =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("tasuki-journal-ids").daemon().factory());

  /** The latest read, and whether it reached the end. */
  private CompletableFuture<Boolean> reading = CompletableFuture.completedFuture(false);

  private volatile long answeredNanos;

  /** Only the reader's thread uses these two. */
  private long readThrough;

  private boolean failing;

  /**
   * Begins to read at once. The store is closed with it.
   *
   * @param nanos a clock that only goes on
   */
  public JournalIds(JournalStore store, LongSupplier nanos) {
    this.store = store;
    this.nanos = nanos;
    this.answeredNanos = nanos.getAsLong() - FRESH.toNanos();
    var _ =
        reader.scheduleWithFixedDelay(
            () -> {
              var _ = refresh();
            },
            0,
            BETWEEN_READS.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  @Override
  public Use ofRun(String id) {
    if (runs.contains(id)) {
      return Use.USED;
    }
    boolean complete = awaitEnd();
    if (runs.contains(id)) {
      return Use.USED;
    }
    return complete ? Use.UNUSED : Use.UNKNOWN;
  }

  @Override
  public int lastIncident(int year) {
    if (!awaitEnd()) {
      LOG.warn("an incident is numbered although the journal could not be read to its end");
    }
    return lastIncidents.getOrDefault(year, 0);
  }

  private boolean awaitEnd() {
    CompletableFuture<Boolean> read = refresh();
    while (!read.isDone() && silentNanos() < PATIENCE.toNanos()) {
      var _ =
          read.copy()
              .completeOnTimeout(false, PATIENCE.toNanos() - silentNanos(), TimeUnit.NANOSECONDS)
              .join();
    }
    return read.getNow(false);
  }

  private long silentNanos() {
    return nanos.getAsLong() - answeredNanos;
  }

  private synchronized CompletableFuture<Boolean> refresh() {
    if (reading.isDone() && silentNanos() >= FRESH.toNanos() && !reader.isShutdown()) {
      answeredNanos = nanos.getAsLong();
      reading = CompletableFuture.supplyAsync(this::read, reader);
    }
    return reading;
  }

  private boolean read() {
    try {
      // Listing costs more than reading, and mostly nothing is new.
      if (store.read(JournalNames.segment(readThrough + 1)).isPresent()) {
        readTo(store.lastSegment());
      }
      failing = false;
    } catch (IOException | RuntimeException e) {
      if (!failing && !reader.isShutdown()) {
        LOG.warn(
            "the ids in the journal cannot be read, so one that Temporal has lost may be used again: {}",
            StoreFailures.text(e));
      }
      failing = true;
    }
    return !failing;
  }

  private void readTo(long last) throws IOException {
    while (readThrough < last) {
      long volume = readThrough / JournalNames.VOLUME;
      long endOfVolume = (volume + 1) * JournalNames.VOLUME;
      Optional<List<JournalRow>> indexed =
          readThrough % JournalNames.VOLUME == 0 && endOfVolume <= last
              ? WANTED.inIndex(store, volume)
              : Optional.empty();
      long through =
          indexed.isPresent()
              ? endOfVolume
              : Math.min(Math.min(last, endOfVolume), readThrough + SEGMENTS_AT_ONCE);
      indexed
          .orElseGet(() -> WANTED.inSegments(store, readThrough + 1, through))
          .forEach(this::note);
      readThrough = through;
      answeredNanos = nanos.getAsLong();
    }
  }

  private void note(JournalRow row) {
    if (row.kind().equals(RunEntries.START)) {
      runs.add(SignedHead.rootOf(row.run()));
    } else if (row.kind().equals(IncidentEntries.KIND)) {
      IncidentIds.numbered(IncidentEntries.incidentOf(row.text()))
          .ifPresent(id -> lastIncidents.merge(id.year(), id.number(), Math::max));
    }
  }

  @Override
  public synchronized void close() {
    reader.shutdownNow();
    store.close();
  }
}
