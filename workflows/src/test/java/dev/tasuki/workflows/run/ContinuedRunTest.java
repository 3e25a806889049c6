package dev.tasuki.workflows.run;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gated;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.head;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.with;
import static dev.tasuki.workflows.interpreter.SampleSteps.pause;
import static dev.tasuki.workflows.interpreter.SampleSteps.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.protocol.activity.Descent;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.workflows.interpreter.SampleRunbooks;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.run.memo.RunMemo;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.enums.v1.EventType;
import io.temporal.api.history.v1.WorkflowExecutionStartedEventAttributes;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowStub;
import io.temporal.common.WorkflowExecutionHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A run whose history grows so long that it goes on in a new execution. */
final class ContinuedRunTest extends OnTestServer {
  private static final String ID = "node-replace:prod-a:7f3ak29q5d";
  private static final int NODES = 1_500;

  /** A gate before and after more steps than one history is to hold, and a long wait. */
  private static final PinnedRunbook LONG =
      SampleRunbooks.of(
          gated(action("first", "drain")),
          set("nodes", nodes(NODES)),
          each(20),
          pause("7d"),
          gated(action("last", "drain")));

  private static Step.Loop each(int atMost) {
    return new Step.Loop(
        head("each", OnFailure.HOLD),
        new Expression("vars.nodes"),
        "node",
        atMost,
        NODES,
        1,
        List.of(with(action("cordon", "cordon"), "node", "n${node}")),
        Cover.NONE,
        Optional.empty(),
        OnTimeout.HOLD);
  }

  private static String nodes(int count) {
    return IntStream.range(0, count)
        .mapToObj(String::valueOf)
        .collect(Collectors.joining(",", "[", "]"));
  }

  private Signed<DecisionRecord> approve(String gate, String click) {
    RunView asking = awaitApprovalRequest(gate);
    Signed<DecisionRecord> decision = KEYS.signer().sign(approval(asking, click));
    assertThat(send(stub(ID), decision, click).counted()).isTrue();
    return decision;
  }

  private RunView awaitApprovalRequest(String gate) {
    return await(
        stub(ID),
        view -> {
          assertThat(view.open().held()).isEmpty();
          return view.open().approvals().stream().anyMatch(q -> q.gate().equals(gate));
        });
  }

  @Test
  void aLongRunGoesOnInANewExecutionAndDoesEverythingOnce() throws Exception {
    start(LONG, ID, true);
    String firstRunId = awaitApprovalRequest("first").start().firstRunId();
    Signed<DecisionRecord> first = approve("first", "click-1");
    temporal.sleep(Duration.ofDays(7).plusMinutes(5));
    Answer again = send(stub(ID), first, "click-1-again");
    assertThat(again.counted()).as("a click of an execution before: %s", again).isFalse();
    approve("last", "click-2");
    RunOutcome outcome = stub(ID).getResult(RunOutcome.class);
    assertThat(outcome.outcome()).isEqualTo(RunState.DONE);
    assertThat(handlers.acted).hasSize(NODES + 2);
    assertThat(new HashSet<>(handlers.acted)).hasSize(NODES + 2);

    RunView view = stub(ID).query(RunOperations.VIEW, RunView.class);
    assertThat(view.steps()).filteredOn(s -> s.state() == StepState.DONE).hasSizeGreaterThan(NODES);
    assertThat(handlers.announced.stream().filter(a -> a.messages().isEmpty()))
        .as("the message of the run is taken along")
        .hasSize(1);
    assertThat(handlers.announced.stream().reduce((_, last) -> last).map(Announcement::view))
        .map(RunView::state)
        .contains(RunState.DONE);
    assertThat(executions()).as("executions of the run").isGreaterThan(1);
    WorkflowClient client = temporal.getWorkflowClient();
    Payloads last =
        client
            .fetchHistory(ID)
            .getEvents()
            .getFirst()
            .getWorkflowExecutionStartedEventAttributes()
            .getInput();
    RunInput input =
        client
            .getOptions()
            .getDataConverter()
            .fromPayload(last.getPayloads(0), RunInput.class, RunInput.class);
    assertThat(input.descent().orElseThrow())
        .returns(input.start(), Descent::start)
        .returns(firstRunId, Descent::boundTo);
  }

  @Test
  void aLoopWhoseOutputsCannotBeCarriedWithoutAStoreEndsInItsFirstExecution() throws Exception {
    Random random = new Random(1);
    handlers.meanwhile(
        "cordon",
        () -> {
          byte[] noise = new byte[2_000];
          random.nextBytes(noise);
          handlers.answer("cordon", "text", Base64.getEncoder().encodeToString(noise));
        });

    // The test server strands a run whose announcement timer fires while its last task cancels it.
    start(SampleRunbooks.of(set("nodes", nodes(620)), each(1)), ID, false);

    assertThat(stub(ID).getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
    assertThat(handlers.acted).hasSize(620).doesNotHaveDuplicates();
    assertThat(executions()).isEqualTo(1);
  }

  /** How many there were; each replays. */
  private int executions() throws Exception {
    int executions = 0;
    String runId = "";
    do {
      WorkflowExecutionHistory history =
          runId.isEmpty()
              ? temporal.getWorkflowClient().fetchHistory(ID)
              : temporal.getWorkflowClient().fetchHistory(ID, runId);
      replays(history);
      executions++;
      if (executions > 1) {
        assertThat(history.getLastEvent().getEventType())
            .isEqualTo(EventType.EVENT_TYPE_WORKFLOW_EXECUTION_CONTINUED_AS_NEW);
      }
      WorkflowExecutionStartedEventAttributes began =
          history.getEvents().getFirst().getWorkflowExecutionStartedEventAttributes();
      if (!began.getContinuedExecutionRunId().isEmpty()) {
        assertThat(began.getMemo().getFieldsMap()).containsKey(RunMemo.STARTED);
        assertThat(began.getSearchAttributes().toString()).contains("rules:" + RuleChange.LATEST);
      }
      assertThat(began.getSearchAttributes().getIndexedFieldsMap())
          .containsOnlyKeys(RunTags.KEY.getName());
      runId = began.getContinuedExecutionRunId();
    } while (!runId.isEmpty());
    return executions;
  }

  @Test
  void aRunThatBeginsRemembersNothing() {
    Signed<StartRecord> start = KEYS.signer().sign(record(LONG, ID));
    RunInput forged =
        new RunInput(start, LONG, false, Optional.empty())
            .goingOn(
                new Carried(
                    new RunMemory(),
                    new Lineage(Optional.of("run-0"), Instant.EPOCH),
                    new TreeMap<>()));
    WorkflowStub run = start(ID, forged);
    assertThatThrownBy(() -> run.getResult(RunOutcome.class))
        .rootCause()
        .hasMessageContaining("has nothing to remember");
    assertThat(handlers.acted).isEmpty();
  }
}
