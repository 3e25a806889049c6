package dev.tasuki.interpreter;

import static dev.tasuki.interpreter.SampleRunbooks.action;
import static dev.tasuki.interpreter.SampleRunbooks.check;
import static dev.tasuki.interpreter.SampleRunbooks.head;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.attempt.Lineage;
import dev.tasuki.definition.FinishOutcome;
import dev.tasuki.definition.OnFailure;
import dev.tasuki.definition.Step;
import dev.tasuki.definition.Template;
import dev.tasuki.incident.IncidentRun;
import dev.tasuki.interpreter.protocol.CallFailure;
import dev.tasuki.interpreter.protocol.Event;
import dev.tasuki.interpreter.protocol.RunOrder;
import dev.tasuki.interpreter.state.RuleChange;
import dev.tasuki.interpreter.state.RunMemory;
import dev.tasuki.message.Text;
import dev.tasuki.pinned.PinnedRunbook;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.record.Mode;
import dev.tasuki.record.Occasion;
import dev.tasuki.record.Signed;
import dev.tasuki.record.StartRecord;
import dev.tasuki.record.Target;
import dev.tasuki.record.Triage;
import dev.tasuki.run.RunState;
import dev.tasuki.run.RunView;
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
    assertThat(view.now()).contains("The diagnosis could not check dns", "there is no coredns");
    assertThat(view.held()).isEmpty();
    assertThat(IncidentRun.of(view).unattended()).contains(true);
  }

  @Test
  void oneThatBeganUnderTheRulesOfTheLastReleaseIsStillHeld() {
    assertThat(diagnose(6, action("dns", "look")).state()).isEqualTo(RunState.HELD);
  }

  @Test
  void anAssertThatWouldHoldItEndsItWithItsMessage() {
    RunView view = diagnose(RuleChange.LATEST, check("few", "false", OnFailure.HOLD));
    assertThat(view.now()).isEqualTo("refused: it must be so");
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
    assertThat(diagnose(RuleChange.LATEST, proposing).proposals())
        .extracting(RunView.Proposal::command)
        .containsExactly("./tasuki start node-replace -p node=n1 --mode execute");
  }
}
