package dev.tasuki.starter.alert;

import dev.tasuki.runbook.trigger.AlertSeverity;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Starts that wait for the breakers of their target. Those of all posts are ruled on together, the
 * most severe first. Thread-safe.
 */
final class RulingQueue<S, R> {
  static final int AT_ONCE = 100;

  private final BiFunction<String, List<S>, List<R>> rule;

  /** A target is here for as long as a thread works on its queue. */
  private final Map<String, Queue<Queued<S, R>>> queues = new HashMap<>();

  private long arrived;

  private record Queued<S, R>(
      S start, AlertSeverity severity, long number, CompletableFuture<R> ruling) {}

  /**
   * @param rule gives one ruling for each start of a target
   */
  RulingQueue(BiFunction<String, List<S>, List<R>> rule) {
    this.rule = rule;
  }

  /** A caller that holds this object's monitor has all its starts ruled on together. */
  synchronized CompletableFuture<R> add(String target, AlertSeverity severity, S start) {
    if (!queues.containsKey(target)) {
      Thread.startVirtualThread(() -> work(target));
    }
    Queued<S, R> queued = new Queued<>(start, severity, arrived++, new CompletableFuture<>());
    queues
        .computeIfAbsent(
            target,
            _ ->
                new PriorityQueue<>(
                    Comparator.<Queued<S, R>, AlertSeverity>comparing(Queued::severity)
                        .thenComparingLong(Queued::number)))
        .add(queued);
    return queued.ruling();
  }

  private void work(String target) {
    for (var some = next(target); !some.isEmpty(); some = next(target)) {
      try {
        Iterator<R> rulings =
            rule.apply(target, some.stream().map(Queued::start).toList()).iterator();
        some.forEach(queued -> queued.ruling().complete(rulings.next()));
      } catch (RuntimeException | Error e) {
        // Each post hears of it, and the queue goes on.
        some.forEach(queued -> queued.ruling().completeExceptionally(e));
      }
    }
  }

  private synchronized List<Queued<S, R>> next(String target) {
    Queue<Queued<S, R>> queue = Objects.requireNonNull(queues.get(target));
    if (queue.isEmpty()) {
      queues.remove(target);
    }
    return Stream.generate(queue::remove).limit(Math.min(AT_ONCE, queue.size())).toList();
  }
}
