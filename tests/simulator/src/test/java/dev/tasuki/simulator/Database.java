package dev.tasuki.simulator;

import dev.tasuki.testrunner.simulation.SimulatedClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/**
 * Temporal's storage and its durable tasks. Every write can be taken back, which is how recent
 * history is lost.
 */
final class Database {
  private final SimulatedClock clock;
  private final List<Runnable> reversals = new ArrayList<>();
  private final List<Integer> commits = new ArrayList<>();
  private final Deque<Runnable> dueAgain = new ArrayDeque<>();
  private boolean written;

  /** One stored value. */
  final class Cell<T> {
    private T value;

    private Cell(T value) {
      this.value = value;
    }

    T get() {
      return value;
    }

    void set(T next) {
      T before = value;
      value = next;
      onLoss(() -> value = before);
    }
  }

  Database(SimulatedClock clock) {
    this.clock = clock;
  }

  <T> Cell<T> cell(T value) {
    return new Cell<>(value);
  }

  <K, V> void put(Map<K, V> map, K key, V value) {
    V before = map.put(key, value);
    onLoss(() -> map.compute(key, (_, _) -> before));
  }

  void onLoss(Runnable reversal) {
    reversals.add(reversal);
    written = true;
  }

  /**
   * A task is lost with the write that has scheduled it, and runs again if only its own writes are
   * lost.
   */
  void after(Duration delay, Runnable task) {
    Cell<Boolean> stored = cell(false);
    stored.set(true);
    schedule(delay, stored, task);
  }

  void soon(Runnable task) {
    after(SimulatedClock.LATENCY, task);
  }

  private void schedule(Duration delay, Cell<Boolean> stored, Runnable task) {
    clock.after(
        delay,
        () -> {
          if (stored.get()) {
            reversals.add(
                () -> dueAgain.addFirst(() -> schedule(SimulatedClock.LATENCY, stored, task)));
            task.run();
          }
        });
  }

  /** Ends a transaction. */
  void commit() {
    if (written) {
      commits.add(reversals.size());
      written = false;
    }
  }

  /** Makes the next transaction the first. */
  void forgetPast() {
    commits.clear();
  }

  /** Loses the latest transactions, but never the first, which has started the runs. */
  void lose(int transactions) {
    commits.subList(Math.max(1, commits.size() - transactions), commits.size()).clear();
    while (reversals.size() > commits.getLast()) {
      reversals.removeLast().run();
    }
    dueAgain.forEach(Runnable::run);
    dueAgain.clear();
  }
}
