package dev.tasuki.simulator;

import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.protocol.lock.LockUpdate;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.lock.LockClaim;
import dev.tasuki.workflows.lock.LockQueue;
import dev.tasuki.workflows.lock.LockState;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The real queues of locks, with their state in the simulated database. */
final class SimulatedLocks implements LockQueue.Messenger {
  private final SimulatedTemporal temporal;
  private final SortedMap<String, LockState> byKey = new TreeMap<>();

  /** For each lock, the runs that it has granted itself to and that have not given it back. */
  private final Map<String, Map<String, Instant>> granted = new HashMap<>();

  SimulatedLocks(SimulatedTemporal temporal) {
    this.temporal = temporal;
  }

  void take(LockRequest request) {
    if (request.release()) {
      withdraw(request.key(), request.run(), request.asked());
    }
    change(request.key(), queue -> queue.take(request));
  }

  /** The locks find out that a run has ended without giving them back. */
  void bury(RunReference run) {
    new TreeMap<>(byKey)
        .forEach((key, lock) -> {
          List<LockClaim> gone =
              Stream.of(lock.holder().stream().toList(), lock.sharers(), lock.queue())
                  .flatMap(List::stream)
                  .filter(it -> it.run().equals(run))
                  .toList();
          if (!gone.isEmpty()) {
            withdraw(key, run, Instant.MAX);
            change(key, queue -> queue.bury(gone));
            temporal.database.after(gone.getFirst().settle(), () -> change(key, _ -> {}));
          }
        });
  }

  private void withdraw(String key, RunReference run, Instant askedUntil) {
    Map<String, Instant> holders = new HashMap<>(granted.getOrDefault(key, Map.of()));
    holders.computeIfPresent(
        claim(run.workflowId(), run.firstRunId()),
        (_, asked) -> asked.isAfter(askedUntil) ? asked : null);
    temporal.database.put(granted, key, holders);
  }

  private void change(String key, Consumer<LockQueue> how) {
    LockQueue queue =
        new LockQueue(byKey.getOrDefault(key, LockState.free(key)), temporal.scene.clock, this);
    how.accept(queue);
    queue.advance();
    temporal.database.put(byKey, key, queue.state());
  }

  static String claim(String workflowId, String firstRunId) {
    return workflowId + " " + firstRunId;
  }

  Set<String> holders(String key) {
    return granted.getOrDefault(key, Map.of()).keySet();
  }

  @Override
  public boolean tell(String workflowId, LockUpdate update) {
    boolean heard = temporal.open(workflowId).isPresent();
    if (heard && update.word() == LockUpdate.Word.GRANTED) {
      Map<String, Instant> holders = new HashMap<>(granted.getOrDefault(update.key(), Map.of()));
      holders.put(claim(workflowId, update.firstRunId()), update.asked());
      temporal.database.put(granted, update.key(), holders);
    }
    temporal.signal(workflowId, new Event.LockTold(update));
    return heard;
  }

  @Override
  public void inBackground(BooleanSupplier signal, Runnable unheard) {
    if (!signal.getAsBoolean()) {
      unheard.run();
    }
  }
}
