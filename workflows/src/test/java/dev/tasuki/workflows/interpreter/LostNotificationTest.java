package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.onFailure;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.undoneBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** An optional notification is the only change whose unknown outcome holds nothing. */
final class LostNotificationTest {
  private static final Duration SETTLE = Duration.ofSeconds(20);

  private static Step.Action optional(String action) {
    return onFailure(action("tell", action), OnFailure.CONTINUE);
  }

  private static World world(Step... steps) {
    return World.of(SampleRunbooks.withNotifications(steps));
  }

  @Test
  void oneThatCannotBeCheckedIsRecordedAsUnknownAndNotSentAgain() {
    World world =
        world(optional("mail.send"), action("next", "cordon")).loses("mail.send").go().pass(SETTLE);

    world.hasRan("tell", "next").state("tell", StepState.UNKNOWN).ended(RunState.DONE);
    assertThat(Json.write(world.view())).contains("It is not known whether the notification");
  }

  @Test
  void oneWhoseProbeCannotTellHoldsNothing() {
    world(optional("people.notify"), action("next", "cordon"))
        .loses("people.notify")
        .probes("people.notify", new ProbeAnswer.CannotTell("Slack does not answer"))
        .go()
        .pass(SETTLE)
        .hasRan("tell", "next")
        .state("tell", StepState.UNKNOWN)
        .ended(RunState.DONE);
  }

  @Test
  void oneThatTheProbeFindsMissingIsStillSentAgain() {
    world(optional("people.notify"))
        .loses("people.notify")
        .probes("people.notify", new ProbeAnswer.DidNotHappen("the channel lacks it"))
        .go()
        .pass(SETTLE)
        .hasRan("tell", "tell")
        .state("tell", StepState.DONE);
  }

  @Test
  void aRefusedRepeatIsNotTakenForTheOutcomeOfTheLostAttempt() {
    world(optional("pager.event"), action("next", "cordon"))
        .loses("pager.event")
        .fails("pager.event", RunbookError.TARGET_UNCONFIGURED)
        .go()
        .pass(SETTLE)
        .hasRan("tell", "tell", "next")
        .state("tell", StepState.UNKNOWN)
        .ended(RunState.DONE);
  }

  @Test
  void oneInAnUndoDoesNotStopTheRollback() {
    World world =
        world(
                action("a", "cordon"),
                undoneBy(action("b", "cordon"), optional("mail.send")),
                action("c", "tokened"))
            .fails("tokened", RunbookError.TARGET_INVALID)
            .loses("mail.send")
            .go()
            .abort("", true)
            .pass(SETTLE);

    assertThat(world.ended(RunState.ABORTED).ran()).endsWith("a/undo");
  }

  @Test
  void anAbortWhileItSettlesRollsBackWithoutAsking() {
    World world =
        world(action("a", "cordon"), optional("mail.send"))
            .loses("mail.send")
            .go()
            .abort("", true)
            .pass(SETTLE);

    world.hasRan("a", "tell", "a/undo").ended(RunState.ABORTED);
  }

  @Test
  void oneThatTheRunbookRequiresIsAskedAbout() {
    world(action("tell", "mail.send"), action("next", "cordon"))
        .loses("mail.send")
        .go()
        .pass(SETTLE)
        .heldAt("tell", "done", "retry", "undo", "abort")
        .hasRan("tell");
  }

  @Test
  void anotherOptionalChangeOfTheSameRiskIsAskedAbout() {
    world(optional("mail"), action("next", "cordon"))
        .loses("mail")
        .go()
        .pass(SETTLE)
        .heldAt("tell", "done", "retry", "undo", "abort")
        .hasRan("tell");
  }

  @Test
  void aRunOfOlderRulesIsHeldAsItsHistorySays() {
    world(optional("mail.send"), action("next", "cordon"))
        .loses("mail.send")
        .goBy(8)
        .pass(SETTLE)
        .heldAt("tell", "done", "retry", "undo", "abort")
        .hasRan("tell");
  }
}
