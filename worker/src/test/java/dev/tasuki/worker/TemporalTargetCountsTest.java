package dev.tasuki.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.protocol.activity.TargetClaim;
import dev.tasuki.protocol.activity.TargetClaim.Totals;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.workflows.run.TaskQueues;
import dev.tasuki.workflows.targetcount.TargetCountOfRun;
import dev.tasuki.workflows.targetcount.TargetCountWorkflow;
import io.temporal.testing.TestWorkflowEnvironment;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class TemporalTargetCountsTest {
  private static final RunReference ROOT = new RunReference("root", "1", "r");
  private static final RunReference CHILD = new RunReference("root:child", "2", "c");

  private final Set<RunReference> gone = ConcurrentHashMap.newKeySet();
  @AutoClose private final TestWorkflowEnvironment temporal = TestWorkflowEnvironment.newInstance();

  private void work() {
    var worker = temporal.newWorker(TaskQueues.DEFAULT);
    worker.registerWorkflowImplementationTypes(TargetCountOfRun.class);
    worker.registerActivitiesImplementations((TargetCountWorkflow.RunEnds) gone::contains);
    temporal.start();
  }

  /** Each time by a worker that knows nothing of the others. */
  private Totals claim(RunReference run, String step, boolean aside, String... targets) {
    return new TemporalTargetCounts(temporal.getWorkflowClient(), Duration.ofMinutes(1))
        .claim(new TargetClaim(ROOT, run, step, aside, List.of(targets), 2, 3));
  }

  @Test
  void whatIsRepeatedOrRefusedDoesNotCountAndUndoHasACountOfItsOwn() {
    work();

    assertThat(claim(ROOT, "one", false, "a", "b")).isEqualTo(new Totals(2, 2));
    assertThat(claim(ROOT, "one", false, "a", "b")).isEqualTo(new Totals(2, 2));
    assertThat(claim(ROOT, "one", false, "x")).isEqualTo(new Totals(3, 3));
    assertThat(claim(CHILD, "two", false, "a", "c")).isEqualTo(new Totals(2, 3));
    assertThat(claim(ROOT, "undo", true, "a", "d")).isEqualTo(new Totals(2, 1));
  }

  @Test
  void ofManyClaimsAtOnceAsManyPassAsTheLimitAllows() {
    work();
    claim(ROOT, "first", false, "a");

    assertThat(
            IntStream.range(0, 20).parallel().mapToObj(n -> claim(ROOT, "s" + n, false, "t" + n)))
        .filteredOn(totals -> totals.ofRun() <= 3)
        .hasSize(2);
  }

  @Test
  void theCountLastsAsLongAsAnyOfItsRuns() {
    work();
    claim(CHILD, "one", false, "a");
    gone.add(ROOT);
    temporal.sleep(Duration.ofDays(2));
    assertThat(claim(CHILD, "two", false, "b").ofRun()).isEqualTo(2);

    gone.add(CHILD);
    temporal.sleep(Duration.ofDays(1));

    assertThat(
            temporal
                .getWorkflowClient()
                .newUntypedWorkflowStub(TargetCountWorkflow.idOf(ROOT))
                .describe()
                .getCloseTime())
        .isNotNull();
  }

  @Test
  void withoutAnAnswerNothingIsAllowed() {
    TemporalTargetCounts counts =
        new TemporalTargetCounts(temporal.getWorkflowClient(), Duration.ofMillis(200));

    assertThatThrownBy(
            () -> counts.claim(new TargetClaim(ROOT, ROOT, "s", false, List.of("a"), 2, 3)))
        .hasMessageContaining("could not be counted");
  }
}
