package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gated;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.runbook.definition.FinishOutcome;
import dev.tasuki.runbook.definition.Phase;
import dev.tasuki.runbook.definition.PhaseName;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.error.RunbookError;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The commands that a held run must not take. */
final class RefusedCommandsTest {
  private static World held() {
    return World.of(action("a", "cordon")).fails("cordon", RunbookError.TARGET_DENIED).go();
  }

  @Test
  void aCommandNeedsItsReasonAndTakesNoProofOrFieldsOfAnother() {
    World world = held();
    CommandRecord skip = world.order(WayOn.SKIP, "a", false);

    world.refused(Copy.of(skip).with("reason", " ").result(), RunbookError.REASON_MISSING);
    world.refused(Copy.of(skip).with("proof", "T-1").result(), RunbookError.PROOF_MISSING);
    world.refused(
        world.order(WayOn.SKIP, "a", new TreeMap<>(Map.of("node", "n2")), ""),
        RunbookError.PARAMETER_INVALID);
  }

  @Test
  void aRunThatHasEndedOrIsBeingLeftIsNotRolledBack() {
    World ended = held().skip("a").ended(RunState.DONE);
    World leaving = World.of(action("a", "cordon")).hangs("cordon").go().abort("", false);

    ended.refused(ended.order(WayOn.ABORT, "", true), RunbookError.NOT_HELD);
    leaving.refused(leaving.order(WayOn.ABORT, "", true), RunbookError.NOT_HELD);
  }

  @Test
  void aRetryTakesNoInputThatItsActionRefuses() {
    PinnedRunbook plain = SampleRunbooks.of(action("a", "kubernetes.cordon"));
    SortedMap<String, ActionFacts> actions = new TreeMap<>(plain.actions());
    actions.put(
        "kubernetes.cordon",
        Copy.of(plain.facts("cordon")).with("name", "kubernetes.cordon").result());
    World world =
        World.of(new PinnedRunbook(plain.definition(), actions))
            .fails("kubernetes.cordon", RunbookError.TARGET_DENIED)
            .go();

    world.checkInputs(world.order(WayOn.RETRY, "a", new TreeMap<>(Map.of("node", "n2")), ""));
    assertThatThrownBy(() ->
            world.checkInputs(
                world.order(WayOn.RETRY, "a", new TreeMap<>(Map.of("node", "Not a node!")), "")))
        .hasMessageContaining("node");
  }

  @Test
  void aRunThatIsFinishingSaysWhyItTakesNoUndo() {
    World world =
        World.of(
                SampleSteps.group(
                    "all",
                    SampleSteps.lastly(action("tidy", "unmail")),
                    action("a", "cordon"),
                    SampleRunbooks.finish(FinishOutcome.DONE)))
            .fails("unmail", RunbookError.TARGET_DENIED)
            .go();

    assertThat(world.refusal(world.order(WayOn.UNDO, "tidy", false)))
        .contains("without a rollback");
  }

  @Test
  void onlyAnApproverSkipsAVerification() {
    PinnedRunbook plain = SampleRunbooks.of(gated(action("a", "drain")));
    List<Phase> phases =
        List.of(
            plain.definition().body().getFirst(),
            new Phase(PhaseName.VERIFY, List.of(action("check", "look"))));
    World world =
        World.of(
                new PinnedRunbook(
                    Copy.of(plain.definition()).with("body", phases).result(), plain.actions()))
            .fails("look", RunbookError.TARGET_DENIED)
            .go()
            .approve(World.HANAKO);
    CommandRecord skip = world.order(WayOn.SKIP, "check", false);

    world.refused(Copy.of(skip).with("person", World.STRANGER).result(), RunbookError.NOT_APPROVER);
    world.send(skip).ended(RunState.DONE);
  }
}
