package dev.tasuki.testrunner.simulation;

import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.protocol.lock.LockUpdate;
import dev.tasuki.workflows.lock.LockQueue;
import dev.tasuki.workflows.lock.LockState;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The real queues of locks, without their workflows. */
final class SimulatedLocks implements LockQueue.Messenger {
  private final SimulatedClock clock;
  private final Function<String, Optional<SimulatedRun>> openRuns;
  private final Map<String, LockQueue> byKey = new TreeMap<>();

  SimulatedLocks(SimulatedClock clock, Function<String, Optional<SimulatedRun>> openRuns) {
    this.clock = clock;
    this.openRuns = openRuns;
  }

  void request(LockRequest request) {
    LockQueue lock =
        byKey.computeIfAbsent(
            request.key(), key -> new LockQueue(LockState.free(key), clock, this));
    clock.soon(() -> {
      lock.take(request);
      lock.advance();
    });
  }

  @Override
  public boolean tell(String workflowId, LockUpdate update) {
    Optional<SimulatedRun> run = openRuns.apply(workflowId);
    run.ifPresent(open -> open.signal(handlers -> handlers.lockNews(update)));
    return run.isPresent();
  }

  @Override
  public void inBackground(BooleanSupplier signal, Runnable unheard) {
    if (!signal.getAsBoolean()) {
      unheard.run();
    }
  }
}
