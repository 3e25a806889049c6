package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.check;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.head;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runbook.definition.FinishOutcome;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.signed.Triage;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.RunProposal;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A diagnosis for a person who has started the triage. Nothing that it reads exists. */
final class TriageDiagnosisTest {
  private static RunView diagnose(int semantics, Step step) {
    PinnedRunbook runbook = SampleRunbooks.of(step);
    Occasion occasion =
        new Occasion("INC-2026-0001", false).startedBy(new Triage("triage", List.of("PT5S")));
    StartRecord start =
        new StartRecord(
            World.ID,
            runbook.digest(),
            new TreeMap<>(),
            Target.none(),
            World.REQUESTER,
            Mode.DIAGNOSE,
            "",
            Optional.empty(),
            World.BEGIN,
            Optional.empty(),
            Optional.of(occasion));
    Interpreter machine =
        new Interpreter(
            runbook,
            Signed.unsigned(start),
            World.RUN,
            new Lineage(Optional.empty(), World.BEGIN),
            new RunMemory(),
            World.BEGIN);
    for (RunOrder order : machine.handle(new Event.Started(semantics), World.BEGIN)) {
      if (order instanceof RunOrder.Call call) {
        CallFailure gone =
            CallFailure.refused(RunbookError.TARGET_NOT_FOUND, Text.unkeyed("there is no coredns"));
        var _ = machine.handle(new Event.Failed(call.id(), gone), World.BEGIN);
      }
    }
    return machine.view();
  }

  @Test
  void itEndsWithTheCauseAndAsksNobody() {
    RunView view = diagnose(RuleChange.LATEST, action("dns", "look"));
    assertThat(view.state()).isEqualTo(RunState.FAILED);
    assertThat(view.progress().now())
        .contains("The diagnosis could not be finished: there is no coredns");
    assertThat(view.open().held()).isEmpty();
    assertThat(IncidentRun.of(view).unattended()).contains(true);
  }

  @Test
  void oneThatBeganUnderTheRulesOfTheLastReleaseIsStillHeld() {
    assertThat(diagnose(6, action("dns", "look")).state()).isEqualTo(RunState.HELD);
  }

  @Test
  void anAssertThatWouldHoldItEndsItWithItsMessage() {
    RunView view = diagnose(RuleChange.LATEST, check("few", "false", OnFailure.HOLD));
    assertThat(view.progress().now()).isEqualTo("refused: it must be so");
  }

  @Test
  void whatItProposesLacksTheShortenedDurationUnderAnyName() {
    Step.Finish proposing =
        new Step.Finish(
            head("end", OnFailure.HOLD),
            FinishOutcome.HANDED_OVER,
            new Template("Replace it."),
            Optional.of(new Template("node-replace")),
            new TreeMap<>(Map.of("node", "n1", "wait", "${duration('5s')}")));
    assertThat(diagnose(RuleChange.LATEST, proposing).results().proposals())
        .extracting(RunProposal::command)
        .containsExactly("./tasuki start node-replace -p node=n1 --mode execute");
  }
}
