package dev.tasuki.values.time;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * A time limit that does not count the time that work spends waiting for a processor. While three
 * threads compete for each core, three seconds count as one.
 *
 * <p>Use it to decide that something hangs. Never use it for a request that changes a target:
 * settling relies on limits in real time. Not thread-safe.
 */
public final class LoadAwareDeadline {
  /** In a container the load may be that of a much larger host, and every wait must end. */
  private static final double MOST_SLOWDOWN = 20;

  private static final long BETWEEN_CHECKS_MILLIS = 200;

  private final Duration limit;
  private final LongSupplier nanos;
  private final DoubleSupplier loadPerCore;
  private long checkedAt;
  private double countedNanos;

  LoadAwareDeadline(Duration limit, LongSupplier nanos, DoubleSupplier loadPerCore) {
    this.limit = limit;
    this.nanos = nanos;
    this.loadPerCore = loadPerCore;
    this.checkedAt = nanos.getAsLong();
  }

  /** Begins now. The limit is the time that it lasts on an idle machine. */
  public static LoadAwareDeadline after(Duration limit) {
    return new LoadAwareDeadline(limit, System::nanoTime, LoadAwareDeadline::loadOfThisMachine);
  }

  /** Call it often: the present load counts for all the time since the last call. */
  public boolean hasPassed() {
    long now = nanos.getAsLong();
    countedNanos += (now - checkedAt) / slowdown();
    checkedAt = now;
    return countedNanos >= limit.toNanos();
  }

  /** The real time that is left if the load stays as it is. */
  public Duration remaining() {
    if (hasPassed()) {
      return Duration.ZERO;
    }
    return Duration.ofNanos((long) ((limit.toNanos() - countedNanos) * slowdown()));
  }

  private double slowdown() {
    return Math.clamp(loadPerCore.getAsDouble(), 1, MOST_SLOWDOWN);
  }

  /** Begins again, because the work has made progress. */
  public void restart() {
    checkedAt = nanos.getAsLong();
    countedNanos = 0;
  }

  /** As {@link Future#get(long, TimeUnit)}, with this limit. */
  public <T> T await(Future<T> work)
      throws InterruptedException, ExecutionException, TimeoutException {
    while (true) {
      try {
        return work.get(BETWEEN_CHECKS_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        if (hasPassed()) {
          throw e;
        }
      }
    }
  }

  /** Negative where the system does not report its load. */
  private static double loadOfThisMachine() {
    OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
    return system.getSystemLoadAverage() / system.getAvailableProcessors();
  }
}
