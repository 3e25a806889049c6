package dev.tasuki.configuration.installation;

import java.lang.management.ManagementFactory;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps the heap of a small service near what it needs. The serial collector lets old garbage fill
 * the heap to its maximum before it collects, so a quiet process would grow for hours.
 */
public final class HeapTrimmer {
  private static final long EVERY_SECONDS = 15;
  private static final double MOST_GROWTH = 1.1;

  private final LongSupplier heapBytes;
  private final Runnable collection;
  private long afterLastCollection;

  HeapTrimmer(LongSupplier heapBytes, Runnable collection) {
    this.heapBytes = heapBytes;
    this.collection = collection;
  }

  /** Trims until the process ends. It leaves any other collector alone. */
  public static void begin() {
    if (ManagementFactory.getGarbageCollectorMXBeans().stream()
        .anyMatch(collector -> collector.getName().equals("MarkSweepCompact"))) {
      HeapTrimmer trimmer = new HeapTrimmer(Runtime.getRuntime()::totalMemory, System::gc);
      var _ =
          Executors.newSingleThreadScheduledExecutor(
                  Thread.ofPlatform().name("tasuki-heap").daemon().factory())
              .scheduleWithFixedDelay(
                  trimmer::trimIfGrown, EVERY_SECONDS, EVERY_SECONDS, TimeUnit.SECONDS);
    }
  }

  void trimIfGrown() {
    if (heapBytes.getAsLong() > afterLastCollection * MOST_GROWTH) {
      collection.run();
      afterLastCollection = heapBytes.getAsLong();
    }
  }
}
