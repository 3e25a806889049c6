package dev.tasuki.workflows.run;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.incident.IncidentWorkflow;
import dev.tasuki.workflows.interpreter.SampleRunbooks;
import io.temporal.client.WorkflowStub;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class IncidentUpdatesTest extends OnTestServer {
  private static final String ID = "node-replace:prod-a:7f3ak29q5d";
  private static final String INCIDENT = "INC-2026-0001";
  private static final PinnedRunbook REPLACE =
      SampleRunbooks.of(gatedGroup("act", action("drain", "drain")));

  private void runToItsEnd() {
    StartRecord plain = record(REPLACE, ID);
    StartRecord start =
        new StartRecord(
            ID,
            plain.definitionDigest(),
            plain.parameters(),
            plain.target(),
            plain.requester(),
            plain.mode(),
            "",
            Optional.empty(),
            plain.at(),
            Optional.empty(),
            Optional.of(new Occasion(INCIDENT, false, Optional.empty(), Optional.of("SEV2"))));
    WorkflowStub run =
        start(ID, new RunInput(KEYS.signer().sign(start), REPLACE, false, Optional.empty()));
    RunView asking = await(run, view -> !view.open().approvals().isEmpty());
    send(run, KEYS.signer().sign(approval(asking, "click")), "click");
    assertThat(run.getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
  }

  @Test
  void aRunTellsItsIncidentItsQuestionItsChangeAndItsEnd() throws Exception {
    // Nobody polls its queue: its history keeps what it is told.
    TestStubs.of(temporal, IncidentWorkflow.TYPE, IncidentWorkflow.idOf(INCIDENT), "nobody")
        .start();
    runToItsEnd();
    List<IncidentRun> told =
        temporal
            .getWorkflowClient()
            .fetchHistory(IncidentWorkflow.idOf(INCIDENT))
            .getEvents()
            .stream()
            .filter(event -> event.hasWorkflowExecutionSignaledEventAttributes())
            .map(event ->
                event.getWorkflowExecutionSignaledEventAttributes().getInput().getPayloads(0))
            .map(value -> Json.read(value.getData().toStringUtf8(), IncidentRun.class))
            .toList();
    assertThat(told)
        .flatExtracting(IncidentRun::waits)
        .extracting(IncidentRun.Asked::path)
        .containsExactly("act");
    assertThat(told.getLast().state()).isEqualTo("done");
    assertThat(told.getLast().changes())
        .extracting(RunChange::approvedBy)
        .containsExactly(List.of("hanako"));
    replays(ID);
  }

  @Test
  void aRunGoesOnWhereItsIncidentIsGone() {
    runToItsEnd();
  }
}
