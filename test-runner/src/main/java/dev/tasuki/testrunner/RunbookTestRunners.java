package dev.tasuki.testrunner;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.testrunner.result.CaseResult;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Runs cases side by side, each with a runner that is idle. */
final class RunbookTestRunners implements AutoCloseable {
  /** One more than cores, since a case often waits for its server; few, since the heap is small. */
  private static final int AT_ONCE = Math.min(4, Runtime.getRuntime().availableProcessors() + 1);

  private final ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
  private final Queue<RunbookTestRunner> idle = new ConcurrentLinkedQueue<>();

  CompletableFuture<CaseResult> play(
      PinnedRunbook runbook, RunbookTestCase test, Catalogue catalogue) {
    return CompletableFuture.supplyAsync(
        () -> {
          RunbookTestRunner runner =
              Objects.requireNonNullElseGet(idle.poll(), RunbookTestRunner::new);
          try {
            return runner.play(runbook, test, catalogue);
          } finally {
            idle.add(runner);
          }
        },
        threads);
  }

  @Override
  public void close() {
    threads.close();
    idle.forEach(RunbookTestRunner::close);
  }
}
