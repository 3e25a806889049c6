package dev.tasuki.starter.agent;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Repeats a query to a worker, which may be restarting or too busy to answer each one. */
final class WorkerPoll {
  private WorkerPoll() {}

  /**
   * The first answer that is wanted, or the latest one when the time is up.
   *
   * @param again pauses before the next query; false when the time is up
   * @throws RunbookException {@code NO_WORKER} if no query was answered; any other error at once
   */
  static <T> T until(Supplier<T> query, Predicate<T> wanted, BooleanSupplier again) {
    Optional<T> latest = Optional.empty();
    while (true) {
      try {
        T answer = query.get();
        if (wanted.test(answer) || !again.getAsBoolean()) {
          return answer;
        }
        latest = Optional.of(answer);
      } catch (RunbookException e) {
        if (e.error() != RunbookError.NO_WORKER) {
          throw e;
        }
        if (!again.getAsBoolean()) {
          return latest.orElseThrow(() -> e);
        }
      }
    }
  }
}
