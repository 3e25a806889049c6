package dev.tasuki.workflows.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.workflows.namespace.replay.RunReplay;
import io.temporal.api.enums.v1.EventType;
import io.temporal.api.history.v1.History;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.history.v1.WorkflowExecutionTerminatedEventAttributes;
import io.temporal.api.history.v1.WorkflowExecutionTimedOutEventAttributes;
import io.temporal.common.WorkflowExecutionHistory;
import io.temporal.testing.TestWorkflowEnvironment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Histories that earlier builds wrote, ended from outside after each of their events. */
final class RunReplayTest {
  private static final Histories STORED =
      new Histories(Path.of(System.getProperty("basedir", "."), "src/test/resources/histories"));

  private static final HistoryEvent TERMINATED =
      HistoryEvent.newBuilder()
          .setEventType(EventType.EVENT_TYPE_WORKFLOW_EXECUTION_TERMINATED)
          .setWorkflowExecutionTerminatedEventAttributes(
              WorkflowExecutionTerminatedEventAttributes.getDefaultInstance())
          .build();
  private static final HistoryEvent TIMED_OUT =
      HistoryEvent.newBuilder()
          .setEventType(EventType.EVENT_TYPE_WORKFLOW_EXECUTION_TIMED_OUT)
          .setWorkflowExecutionTimedOutEventAttributes(
              WorkflowExecutionTimedOutEventAttributes.getDefaultInstance())
          .build();

  @AutoClose private final TestWorkflowEnvironment temporal = OnTestServer.environment(0);
  private final RunReplay replay = new RunReplay(temporal.getWorkflowClient());

  static List<String> cordonAndDrain() {
    return STORED.names().stream()
        .filter(name -> name.contains(".aRunGoesFromStartOverTheGateToItsEnd"))
        .toList();
  }

  private RunView endedAfter(WorkflowExecutionHistory whole, int events, HistoryEvent end) {
    History cut =
        History.newBuilder()
            .addAllEvents(whole.getEvents().subList(0, events))
            .addEvents(end.toBuilder().setEventId(events + 1L))
            .build();
    return replay.lastView(
        new WorkflowExecutionHistory(cut, whole.getWorkflowExecution().getWorkflowId()));
  }

  @ParameterizedTest
  @MethodSource("cordonAndDrain")
  void aChangeIsListedExactlyWhenItWasSentAndIsCertainOnlyAfterItsAnswer(String name) {
    WorkflowExecutionHistory whole = STORED.read(name);
    List<String> sent = new ArrayList<>();
    List<Boolean> cordonCertain = new ArrayList<>();
    for (int i = 0; i < whole.getEvents().size(); i++) {
      HistoryEvent event = whole.getEvents().get(i);
      String activity = event.getActivityTaskScheduledEventAttributes().getActivityType().getName();
      if (List.of("cordon", "drain").contains(activity)) {
        sent.add(activity);
      }
      // Temporal writes a completed task and its commands at once: nothing comes between them.
      if (event.hasWorkflowTaskScheduledEventAttributes()
          || event.hasWorkflowTaskStartedEventAttributes()) {
        RunView view = endedAfter(whole, i + 1, i % 2 == 0 ? TERMINATED : TIMED_OUT);
        assertThat(view.changes()).map(RunChange::path).as("event %d", i).isEqualTo(sent);
        view.changes().stream().limit(1).forEach(first -> cordonCertain.add(first.certain()));
      }
    }
    assertThat(cordonCertain).isSorted().contains(false, true);

    RunView ended = replay.lastView(whole);
    assertThat(ended.state()).isEqualTo(RunState.DONE);
    assertThat(ended.changes())
        .extracting(RunChange::path, RunChange::approvedBy)
        .containsExactly(tuple("cordon", List.of("hanako")), tuple("drain", List.of("hanako")));
  }

  @Test
  void anExecutionThatNoWorkerBeganKnowsWhatTheOneBeforeItDid() {
    WorkflowExecutionHistory continuing =
        STORED.names().stream()
            .filter(name ->
                name.startsWith("ContinuedRunTest.aLongRun") && name.endsWith(".first-release"))
            .map(STORED::read)
            .filter(it ->
                !it.getEvents()
                    .getFirst()
                    .getWorkflowExecutionStartedEventAttributes()
                    .getContinuedExecutionRunId()
                    .isEmpty())
            .findFirst()
            .orElseThrow();
    assertThat(endedAfter(continuing, 2, TERMINATED).changes())
        .extracting(RunChange::path, RunChange::certain)
        .startsWith(tuple("first", true), tuple("each.0/cordon", true));
  }
}
