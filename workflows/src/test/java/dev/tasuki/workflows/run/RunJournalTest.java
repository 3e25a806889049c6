package dev.tasuki.workflows.run;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static dev.tasuki.workflows.interpreter.SampleSteps.group;
import static dev.tasuki.workflows.interpreter.SampleSteps.locked;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.workflows.interpreter.SampleRunbooks;
import io.temporal.api.enums.v1.EventType;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.client.WorkflowStub;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class RunJournalTest extends OnTestServer {
  private static final String ID = "node-replace:prod-a:7f3ak29q5d";
  private final List<JournalEntry> written = new CopyOnWriteArrayList<>();

  /** The ends of the ids of attempts that the run does not know. */
  private final List<String> strangers = new CopyOnWriteArrayList<>();

  private final List<String> unread = new CopyOnWriteArrayList<>();

  @Override
  Journal journal() {
    return new Journal() {
      @Override
      public Set<String> recentIds(String prefix) {
        boolean ofTheRun = prefix.matches("\\w+-\\w+-");
        return ofTheRun
            ? strangers.stream().map(rest -> prefix + rest).collect(Collectors.toSet())
            : Set.of();
      }

      @Override
      public void catchUp() {
        strangers.addAll(unread);
      }

      @Override
      public void append(List<JournalEntry> entries) {
        written.addAll(entries);
      }

      @Override
      public CompletableFuture<Void> report(JournalEntry entry) {
        written.add(entry);
        return CompletableFuture.allOf();
      }
    };
  }

  /** As a journal keeps them: a repeated workflow task writes the same ids again. */
  private List<String> stored() {
    Map<String, String> byId = new LinkedHashMap<>();
    written.forEach(
        it -> byId.putIfAbsent(it.id(), String.join("/", it.kind(), it.step(), it.person())));
    return List.copyOf(byId.values());
  }

  @Test
  void aRunWarnsOfAnAttemptThatOnlyTheJournalKnowsAndReplaysWithoutIt() throws Exception {
    strangers.add("step-request-1");

    assertThat(resultOfARun())
        .startsWith("Needs attention: The journal has attempts")
        .contains("tasuki audit --run " + ID);
    replay(temporal.getWorkflowClient().fetchHistory(ID));
  }

  /** Whoever watches the run stops at the first view that shows its end. */
  @Test
  void theWarningIsThereBeforeTheRunWaitsForTheReleaseOfItsLock() throws Exception {
    strangers.add("step-request-1");
    WorkflowStub run =
        start(
            SampleRunbooks.of(group("act", locked("nodes"), action("cordon", "cordon"))),
            ID,
            false);

    assertThat(run.getResult(RunOutcome.class).messageText().english())
        .startsWith("Needs attention");
    assertThat(temporal.getWorkflowClient().fetchHistory(ID).getEvents())
        .filteredOn(event ->
            event.hasSignalExternalWorkflowExecutionInitiatedEventAttributes()
                || event.getMarkerRecordedEventAttributes().toString().contains("forgotten"))
        .extracting(HistoryEvent::getEventType)
        .containsExactly(
            EventType.EVENT_TYPE_MARKER_RECORDED,
            EventType.EVENT_TYPE_SIGNAL_EXTERNAL_WORKFLOW_EXECUTION_INITIATED);
    replays(ID);
  }

  @Test
  void anAttemptThatAnotherWorkerHasJustRefusedIsNoLoss() {
    strangers.add("step-request-1");
    unread.add("step-request-1-not-done");

    assertThat(resultOfARun()).isEqualTo("Every step is done.");
  }

  private String resultOfARun() {
    return start(SampleRunbooks.of(action("cordon", "cordon")), ID, false)
        .getResult(RunOutcome.class)
        .messageText()
        .english();
  }

  @Test
  void aRunWritesWhatItAsksAndCountsInOrderAndItsHistoryReplaysWithoutAJournal() throws Exception {
    handlers.failOnce("drain", RunbookError.TARGET_DENIED);
    WorkflowStub run =
        start(SampleRunbooks.of(gatedGroup("act", action("drain", "drain"))), ID, false);
    RunView asking = await(run, view -> !view.open().approvals().isEmpty());
    assertThat(stored()).containsExactly("start//ichiro", "question/act/");

    Signed<DecisionRecord> approval = KEYS.signer().sign(approval(asking, "click"));
    assertThat(send(run, approval, "first").counted()).isTrue();
    await(run, view -> view.state() == RunState.HELD);
    CommandRecord retry =
        new CommandRecord(
            ID,
            asking.start().firstRunId(),
            "drain",
            1,
            WayOn.RETRY,
            false,
            HANAKO,
            "mended",
            "retry",
            Instant.EPOCH);
    run.update(RunOperations.COMMAND, Answer.class, KEYS.signer().sign(retry));
    assertThat(run.getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);

    assertThat(stored())
        .containsExactly(
            "start//ichiro",
            "question/act/",
            "decision/act/hanako",
            "hold/drain/",
            "command/drain/hanako",
            "end//");
    assertThat(written).extracting(JournalEntry::text).contains("retry (mended)");
    replay(temporal.getWorkflowClient().fetchHistory(ID));
  }
}
