package dev.tasuki.activities.script.run;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Bounds how many of a worker's 50 activities may wait for scripts, so that other steps, undos and
 * announcements still get their turn. It does not bound how many scripts run.
 */
final class ScriptSlots {
  static final int WATCHERS = 16;
  private static final int PREPARERS = 16;
  private static final Duration TURN = Duration.ofMillis(100);
  private static final int MOST_TURNS = 50;

  private final Semaphore watchers;
  private final Semaphore preparers = new Semaphore(PREPARERS);

  ScriptSlots(int watchers) {
    this.watchers = new Semaphore(watchers);
  }

  /** Stays attached to a script if a slot is free, and otherwise only polls it. */
  <T> T watchOrPoll(Supplier<T> watch, Supplier<T> poll) {
    if (!watchers.tryAcquire()) {
      return poll.get();
    }
    try {
      return watch.get();
    } finally {
      watchers.release();
    }
  }

  /** Runs work that may wait long for its place, such as for a pod to be scheduled. */
  <T> T prepare(Attempt attempt, Supplier<T> work) {
    if (attempt.sharesActivity()) {
      // All its calls together take one of the worker's activities.
      return work.get();
    }
    for (int turn = 0; !preparers.tryAcquire(); turn++) {
      if (turn == MOST_TURNS) {
        throw new RunbookException(
            RunbookError.TARGET_THROTTLED, Text.of("execution.busy", PREPARERS));
      }
      attempt.pause(TURN);
    }
    try {
      return work.get();
    } finally {
      preparers.release();
    }
  }
}
