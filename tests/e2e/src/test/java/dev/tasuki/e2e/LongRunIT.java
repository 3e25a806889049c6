package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.run.RunTags;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.client.WorkflowExecutionMetadata;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a server to which every history is long: to users, its executions are one run. */
@OnlyInLongSuite
@Tag(LongSuite.KILLS)
final class LongRunIT {
  /** Events; the shipped recovery takes a good hundred. */
  private static final int LONG = 24;

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir private Path folder;

  @Test
  void aRunThatGoesOnInNewExecutionsIsOneRunWithAllItsStepsToPeople() {
    try (Sandbox sandbox =
        Sandbox.start(
            SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("long")).withHistory(LONG))) {
      Recovery recovery = Recovery.ofSomeNode(sandbox);
      String run = recovery.begin();
      recovery.assertReplacedOnce(recovery.awaitEnd(run));

      Cli cli = new Cli(sandbox, "hanako");
      // Temporal's index follows a moment later.
      assertThat(Await.until(PATIENCE, () -> listed(cli, run) == 1)).isTrue();
      assertThat(cli.show(run)).contains("cordon", "drain", "replace");
      assertExecutions(sandbox, run);
    }
  }

  private static long listed(Cli cli, String run) {
    return cli.say("runs", "--state", "done").lines().filter(line -> line.contains(run)).count();
  }

  private static void assertExecutions(Sandbox sandbox, String run) {
    try (Frontend temporal = new Frontend(sandbox);
        Stream<WorkflowExecutionMetadata> found =
            temporal.client().listExecutions("WorkflowId = '" + run + "'")) {
      List<WorkflowExecutionMetadata> executions = found.toList();
      assertThat(executions).as("executions of %s", run).hasSizeGreaterThan(1);
      assertThat(executions.stream().map(LongRunIT::lasting))
          .as("what every execution is found by")
          .allMatch(tags -> tags.contains("requester:alert:main"))
          .allMatch(lasting(executions.getFirst())::equals);
      assertThat(executions)
          .filteredOn(WorkflowExecutionMetadata::getStatus, completed())
          .singleElement()
          .satisfies(last ->
              assertThat(tags(last))
                  .contains(RunTags.tag(RunState.DONE), "rules:" + RuleChange.LATEST));
    }
  }

  private static List<String> tags(WorkflowExecutionMetadata execution) {
    return Optional.ofNullable(execution.getTypedSearchAttributes().get(RunTags.KEY)).orElseThrow();
  }

  /** Those of the start. The worker adds the rules only with a new state or execution. */
  private static List<String> lasting(WorkflowExecutionMetadata execution) {
    return tags(execution).stream().filter(tag -> !tag.matches("(state|rules):.*")).toList();
  }

  private static WorkflowExecutionStatus completed() {
    return WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_COMPLETED;
  }
}
