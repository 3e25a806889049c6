package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.dispatch.Heartbeats.Standing;
import java.util.Collections;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Lets the calls of one activity share its heartbeats. Each call gets the answer to a heartbeat
 * that was sent after it asked, so its fence is as fresh as one of its own.
 */
final class SharedHeartbeats implements Heartbeats {
  private final Heartbeats temporal;
  private final AtomicLong sent = new AtomicLong();
  private long answered;
  private Standing latest = Standing.UNREACHABLE;

  SharedHeartbeats(Heartbeats temporal) {
    this.temporal = temporal;
  }

  /** The details of one call would pass for those of all, so none are sent. */
  @Override
  public Standing beat(SortedMap<String, Object> details) {
    long before = sent.get();
    synchronized (this) {
      if (answered <= before) {
        long number = sent.incrementAndGet();
        latest = temporal.beat(Collections.emptySortedMap());
        answered = number;
      }
      return latest;
    }
  }

  @Override
  public void keepSending(String step, Runnable loop) {
    temporal.keepSending(step, loop);
  }
}
