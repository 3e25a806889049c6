package dev.tasuki.sandbox.trial;

import dev.tasuki.pinned.PinnedRunbook;
import dev.tasuki.trial.TrialCase;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Plays cases side by side, each with a runner that is idle. */
final class TrialRunners implements AutoCloseable {
  /** One more than cores, since a case often waits for its server; few, since the heap is small. */
  private static final int AT_ONCE = Math.min(4, Runtime.getRuntime().availableProcessors() + 1);

  private final ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
  private final Queue<TrialRunner> idle = new ConcurrentLinkedQueue<>();

  CompletableFuture<CaseResult> play(PinnedRunbook runbook, TrialCase trial) {
    return CompletableFuture.supplyAsync(
        () -> {
          TrialRunner runner = Objects.requireNonNullElseGet(idle.poll(), TrialRunner::new);
          try {
            return runner.play(runbook, trial);
          } finally {
            idle.add(runner);
          }
        },
        threads);
  }

  @Override
  public void close() {
    threads.close();
    idle.forEach(TrialRunner::close);
  }
}
