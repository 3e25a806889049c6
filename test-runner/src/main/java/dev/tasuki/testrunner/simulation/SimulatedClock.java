package dev.tasuki.testrunner.simulation;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;

/** Runs tasks in the order of their times, and those of one time in the order of their arrival. */
public final class SimulatedClock implements InstantSource {
  /** How long a call or a message takes. Without it, a result would never be older than now. */
  public static final Duration LATENCY = Duration.ofMillis(1);

  private final Queue<Task> tasks =
      new PriorityQueue<>(Comparator.comparing(Task::due).thenComparingLong(Task::number));
  private Instant now;
  private long scheduled;

  private record Task(Instant due, long number, Runnable work) {}

  /** Like the time of a workflow, it counts whole milliseconds. */
  public SimulatedClock(Instant begins) {
    now = begins.truncatedTo(ChronoUnit.MILLIS);
  }

  @Override
  public Instant instant() {
    return now;
  }

  public void after(Duration delay, Runnable work) {
    scheduled++;
    tasks.add(new Task(now.plusMillis(delay.toMillis()), scheduled, work));
  }

  void soon(Runnable work) {
    after(LATENCY, work);
  }

  /** Skips to the next task and runs it. Returns false if there is none. */
  public boolean runNext() {
    Task next = tasks.poll();
    if (next == null) {
      return false;
    }
    now = next.due();
    next.work().run();
    return true;
  }
}
