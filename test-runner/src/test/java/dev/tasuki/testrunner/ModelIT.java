package dev.tasuki.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.RunbookTestCase;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testrunner.model.ModelFiles;
import dev.tasuki.testrunner.result.CaseComparison;
import dev.tasuki.testrunner.result.Finding;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Severity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What checks, runs, and does what the language's description says: random runbooks on the real
 * workflow against a model that was written for this test alone. Each history is replayed. The
 * simulation of {@code tasuki test} must agree with the model too.
 */
@Tag(LongSuite.RANDOM)
final class ModelIT {
  private static final int RUNBOOKS =
      Integer.getInteger("tasuki.model.runbooks", LongSuite.isRunning() ? 3_000 : 50);
  private static final long SEED = Long.getLong("tasuki.model.seed", 1);
  private static final int AT_ONCE = 2;

  /** Run on one server, till its history has grown enough. */
  private static final int ON_ONE_SERVER = 100;

  @Test
  void randomRunbooksDoWhatTheModelSays(@TempDir Path folder) throws Exception {
    System.out.printf("seeds %d to %d%n", SEED, SEED + RUNBOOKS - 1);
    for (int i = 0; i < RUNBOOKS; i++) {
      ModelFiles.Files files = ModelFiles.of("chance-" + i, SEED + i);
      Files.writeString(folder.resolve("chance-" + i + ".yaml"), files.runbook());
      Files.writeString(folder.resolve("chance-" + i + ".test.yaml"), files.test());
    }
    for (var beside : ModelFiles.beside().entrySet()) {
      Files.writeString(folder.resolve(beside.getKey()), beside.getValue());
    }
    Queue<RunbookTestFile> left =
        new ConcurrentLinkedQueue<>(RunbookTestSuite.read(List.of(folder), List.of()));
    Queue<String> wrong = new ConcurrentLinkedQueue<>();
    AtomicInteger replayed = new AtomicInteger();
    try (ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE)) {
      List<Future<?>> all = new ArrayList<>();
      for (int i = 0; i < AT_ONCE; i++) {
        all.add(threads.submit(() -> playAll(left, wrong, replayed)));
      }
      for (Future<?> one : all) {
        one.get();
      }
    }
    assertThat(wrong).isEmpty();
    assertThat(replayed.get()).isGreaterThanOrEqualTo(RUNBOOKS);
  }

  private static boolean playAll(
      Queue<RunbookTestFile> left, Queue<String> wrong, AtomicInteger replayed) throws Exception {
    try (TemporalRunner runner = new TemporalRunner(ON_ONE_SERVER)) {
      for (RunbookTestFile file = left.poll(); file != null; file = left.poll()) {
        play(runner, file, wrong);
      }
      replayed.addAndGet(runner.replayed());
    }
    return true;
  }

  private static void play(TemporalRunner runner, RunbookTestFile file, Queue<String> wrong)
      throws Exception {
    List<String> errors =
        file.problems().stream()
            .filter(problem -> problem.severity() == Severity.ERROR)
            .map(Problem::message)
            .toList();
    if (!errors.isEmpty() || file.test().isEmpty()) {
      wrong.add(story(file, errors));
      return;
    }
    PinnedRunbook runbook = file.runbook().orElseThrow();
    RunbookTestCase test = file.test().get().cases().getFirst();
    List<Finding> real =
        CaseComparison.of(test, runner.run(runbook, test, StandardCatalogue.get()));
    if (!real.isEmpty()) {
      wrong.add("on Temporal, " + story(file, real));
    }
    List<Finding> simulated = RunbookTestRunner.play(runbook, test).findings();
    if (!simulated.isEmpty()) {
      wrong.add("in the simulation, " + story(file, simulated));
    }
  }

  /** With its seed and both files, so that it can be had again. */
  private static String story(RunbookTestFile file, List<?> findings) throws Exception {
    Path test = Path.of(file.source().file());
    String name = test.getFileName().toString().replace(".test.yaml", "");
    long seed = SEED + Long.parseLong(name.substring("chance-".length()));
    return "seed %d: %s%n%s%n%s"
        .formatted(
            seed,
            findings,
            Files.readString(test.resolveSibling(name + ".yaml")),
            Files.readString(test));
  }
}
