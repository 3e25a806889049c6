package dev.tasuki.starter.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.breaker.AdmittedStart;
import dev.tasuki.runs.breaker.StormBoard;
import io.temporal.client.WorkflowOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RunCausesTest {
  /** Each of them would wait for ten seconds, if it was waited for. */
  private static final int RUNS = 10;

  @Test
  void runsThatNobodyCanReadDoNotHoldBackAnAlert() {
    try (TestWorkflowEnvironment temporal = TestWorkflowEnvironment.newInstance();
        ScheduledExecutorService deadlines = Executors.newSingleThreadScheduledExecutor()) {
      List<AdmittedStart> starts =
          IntStream.range(0, RUNS)
              .mapToObj(i -> new AdmittedStart("a", "a:" + i, true, Instant.EPOCH, new TreeMap<>()))
              .toList();
      WorkflowOptions.Builder unserved = WorkflowOptions.newBuilder().setTaskQueue("unserved");
      for (AdmittedStart start : starts) {
        temporal
            .getWorkflowClient()
            .newUntypedWorkflowStub("a", unserved.setWorkflowId(start.run()).build())
            .start();
      }
      RunCauses causes =
          new RunCauses(
              new TemporalRuns(
                  temporal.getWorkflowClient(),
                  deadlines,
                  Duration.ofSeconds(10),
                  new ClosedRuns(
                      temporal.getWorkflowClient(), new JournaledAttempts(Optional.empty()))),
              System::nanoTime);

      assertThat(
              causes
                  .on(new StormBoard("prod-a", starts, List.of()))
                  .apply(Instant.now(), Duration.ofHours(1)))
          .isEmpty();
    }
  }
}
