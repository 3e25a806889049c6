package dev.tasuki.e2e.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.processes.Await;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.workflows.run.RunAttributes;
import dev.tasuki.workflows.run.RunTags;
import dev.tasuki.workflows.run.memo.RunMemo;
import io.temporal.api.operatorservice.v1.AddSearchAttributesRequest;
import io.temporal.api.operatorservice.v1.OperatorServiceGrpc;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionDescription;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A real server says the state of a run and of its child to who does not ask them, whichever search
 * attributes the namespace had when the run started. To it every history is long.
 */
@OnlyInLongSuite
@Tag(LongSuite.UPGRADE)
final class FoundRunsIT {
  private static final int LONG = 16;
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private static Rig rig;
  private static WorkflowServiceStubs stubs;
  private static WorkflowClient client;

  @BeforeAll
  static void start() {
    rig = new Rig(LONG);
    stubs =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder()
                .setSystemInfoTimeout(Duration.ofMinutes(1))
                .setTarget("127.0.0.1:" + rig.temporalPort())
                .build());
    client = WorkflowClient.newInstance(stubs, rig.clientOptions());
    AddSearchAttributesRequest.Builder former =
        AddSearchAttributesRequest.newBuilder().setNamespace("default");
    RunAttributes.ALL.forEach(key -> former.putSearchAttributes(key.getName(), key.getValueType()));
    var _ =
        OperatorServiceGrpc.newBlockingStub(stubs.blockingStub().getChannel())
            .addSearchAttributes(former.build());
    rig.startWorker("a", rig.temporalPort());
  }

  @AfterAll
  static void stop() {
    stubs.shutdownNow();
    rig.close();
  }

  @Test
  void byTags() {
    assertSaysItsState(
        Optional.of(new RunTags(true, false, List.of("target:none"))),
        run ->
            Optional.ofNullable(run.getTypedSearchAttributes().get(RunTags.KEY)).stream()
                .flatMap(List::stream)
                .filter(tag -> tag.startsWith("state:"))
                .map(tag -> tag.substring("state:".length()))
                .findFirst());
  }

  @Test
  void byTheMemoWhereTheNamespaceHadNoAttributeOfOurs() {
    assertSaysItsState(
        Optional.of(new RunTags(false, false, List.of())),
        run -> {
          assertThat(run.getTypedSearchAttributes().get(RunTags.KEY)).isNull();
          return Optional.ofNullable(run.getMemo(RunMemo.STATE, String.class, String.class));
        });
  }

  @Test
  void byTheAttributesOfTheFirstRelease() {
    assertSaysItsState(
        Optional.empty(),
        run -> Optional.ofNullable(run.getTypedSearchAttributes().get(RunAttributes.RUN_STATE)));
  }

  private static void assertSaysItsState(
      Optional<RunTags> tags, Function<WorkflowExecutionDescription, Optional<String>> state) {
    Plan plan = Construct.CHILD.plan(LedgerAction.PROBE);
    String run = rig.start(rig.name(plan), plan.runbook(), tags);
    String child = plan.runOf(run);
    rig.person(child).awaitApprovalRequest();
    assertThat(
            Await.until(
                PATIENCE, () -> state.apply(describe(child)).equals(Optional.of("waiting"))))
        .as("the child %s says that it waits", child)
        .isTrue();

    People people = rig.people(run, plan);
    new Ending(rig.ledger, plan, run, people.attend()).assertAsPromised("found");
    for (String each : plan.runs(run)) {
      assertThat(state.apply(describe(each))).as(each).contains(RunState.DONE.word());
    }
    assertThat(
            plan.runs(run).stream().mapToInt(each -> rig.chronicle().executions(each).size()).sum())
        .as("executions of the run and its child")
        .isGreaterThan(plan.runs(run).size());
  }

  private static WorkflowExecutionDescription describe(String run) {
    return client.newUntypedWorkflowStub(run).describe();
  }
}
