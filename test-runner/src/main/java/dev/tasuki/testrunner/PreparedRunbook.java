package dev.tasuki.testrunner;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.util.concurrent.UncheckedExecutionException;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.runbook.testing.StepPaths;
import dev.tasuki.testrunner.simulation.Simulation;
import dev.tasuki.values.error.RunbookException;
import java.util.Set;

/**
 * What the cases of a runbook share, since working it out takes longer than most cases do.
 *
 * @param runbook as a worker reads it from a history, with the guards that the cases answer
 *     replaced
 */
record PreparedRunbook(PinnedRunbook runbook, String digest, StepPaths paths, OutputsRead read) {
  /** The cases of a file run one after the other, so a few entries are enough. */
  private static final LoadingCache<Key, PreparedRunbook> RECENT =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumSize(8)
          .build(CacheLoader.from(Key::prepare));

  static PreparedRunbook of(PinnedRunbook runbook, RunbookTestCase test) {
    try {
      return RECENT.getUnchecked(new Key(runbook, SimulatedGuards.answered(runbook, test)));
    } catch (UncheckedExecutionException e) {
      throw e.getCause() instanceof RunbookException known ? known : e;
    }
  }

  private record Key(PinnedRunbook runbook, Set<String> answeredGuards) {
    /** Hashing the whole runbook would cost much of what the cache saves. */
    @Override
    public int hashCode() {
      return runbook.definition().id().hashCode();
    }

    PreparedRunbook prepare() {
      PinnedRunbook sent = SimulatedGuards.in(runbook, answeredGuards);
      PinnedRunbook stored = Simulation.stored(sent);
      return new PreparedRunbook(
          stored, sent.digest(), StepPaths.of(stored), new OutputsRead(stored));
    }
  }
}
