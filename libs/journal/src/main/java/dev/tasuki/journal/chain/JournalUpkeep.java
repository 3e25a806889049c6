package dev.tasuki.journal.chain;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a writer does beside appending: it logs the head, and has full volumes indexed. Not
 * thread-safe.
 */
final class JournalUpkeep {
  private static final Logger LOG = LoggerFactory.getLogger(JournalUpkeep.class);
  private static final Duration BETWEEN_PINS = Duration.ofSeconds(10);

  /**
   * Each writer logs its own heads. Others repeat one only in case that writer was killed first.
   */
  private static final Duration BETWEEN_PINS_OF_OTHERS = Duration.ofMinutes(10);

  private final JournalStore store;
  private final String writer;
  private final LongSupplier nanos;
  private final Consumer<String> pins;
  private final ExecutorService indexing =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().name("tasuki-journal-index").daemon().factory());
  private Optional<SignedHead> unlogged = Optional.empty();
  private long loggedNanos;
  private boolean hasWritten;
  private long seen;

  JournalUpkeep(JournalStore store, String writer, LongSupplier nanos, Consumer<String> pins) {
    this.store = store;
    this.writer = writer;
    this.nanos = nanos;
    this.pins = pins;
    this.loggedNanos = nanos.getAsLong() - BETWEEN_PINS_OF_OTHERS.toNanos();
  }

  void reached(SignedHead head) {
    long number = head.head().segment();
    if (number / JournalNames.VOLUME > seen / JournalNames.VOLUME) {
      indexing.execute(() -> index(number / JournalNames.VOLUME));
    }
    if (number > seen) {
      unlogged = Optional.of(head);
      hasWritten |= head.head().writer().equals(writer);
    }
    seen = number;
    Duration pause = hasWritten ? BETWEEN_PINS : BETWEEN_PINS_OF_OTHERS;
    if (nanos.getAsLong() - loggedNanos >= pause.toNanos()) {
      logHead();
    }
  }

  private void logHead() {
    unlogged.ifPresent(head -> {
      pins.accept(head.pin());
      loggedNanos = nanos.getAsLong();
      hasWritten = false;
    });
    unlogged = Optional.empty();
  }

  /**
   * Writes the missing indexes of the latest volumes, oldest first, so that a crash leaves no gap.
   */
  private void index(long fullVolumes) {
    try {
      long first = fullVolumes;
      while (first > 0 && store.read(JournalNames.index(first - 1)).isEmpty()) {
        first--;
      }
      for (long volume = first; volume < fullVolumes; volume++) {
        store.create(
            JournalNames.index(volume), JournalRow.index(JournalRow.ofVolume(store, volume)));
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn("an index of the journal is left for later; searches are slower meanwhile", e);
    }
  }

  void finish(Duration patience) throws InterruptedException {
    logHead();
    indexing.shutdown();
    indexing.awaitTermination(patience.toMillis(), TimeUnit.MILLISECONDS);
  }
}
