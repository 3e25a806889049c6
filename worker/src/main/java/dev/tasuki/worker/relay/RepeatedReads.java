package dev.tasuki.worker.relay;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Runs one repeated read for each source that tasuki.yml names now. Thread-safe.
 *
 * @param <K> says what is read; a read begins anew when it changes
 */
final class RepeatedReads<K> implements AutoCloseable {
  private final Map<K, ScheduledExecutorService> running = new HashMap<>();
  private final Function<K, Runnable> reader;
  private final Function<K, Duration> pause;
  private boolean closed;

  /** A read that is no longer wanted is interrupted. */
  RepeatedReads(Function<K, Runnable> reader, Function<K, Duration> pause) {
    this.reader = reader;
    this.pause = pause;
  }

  synchronized void keepOnly(Collection<K> wanted) {
    if (closed) {
      return;
    }
    for (K source : List.copyOf(running.keySet())) {
      if (!wanted.contains(source)) {
        Objects.requireNonNull(running.remove(source)).shutdownNow();
      }
    }
    wanted.forEach(source -> running.computeIfAbsent(source, this::begin));
  }

  synchronized boolean isWanted(K source) {
    return running.containsKey(source);
  }

  private ScheduledExecutorService begin(K source) {
    ScheduledExecutorService thread =
        Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
    var _ =
        thread.scheduleWithFixedDelay(
            reader.apply(source), 0, pause.apply(source).toMillis(), TimeUnit.MILLISECONDS);
    return thread;
  }

  @Override
  public synchronized void close() {
    keepOnly(List.of());
    closed = true;
  }
}
