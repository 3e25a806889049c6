package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.timeout;
import static dev.tasuki.workflows.interpreter.ScriptedCalls.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The target of {@code tokened} remembers a token for 10 minutes. */
final class TokenTest {
  private static final Duration SETTLE = Duration.ofSeconds(20);
  private static final String RESET = "reset, now run-2";

  private static World hanging() {
    return World.of(timeout(action("t", "tokened"), "2h")).hangs("tokened").go();
  }

  private static World lostAfter(World world, Duration duration) {
    world.pass(duration);
    return world.ends(
        "tokened", failure(RunbookError.OUTCOME_UNKNOWN, "no answer").with("lost", true).result());
  }

  @Test
  void withinItsLifeTheTokenIsSentAgain() {
    World world = lostAfter(hanging(), Duration.ofMinutes(7)).pass(SETTLE);
    world.hasRan("t", "t").ended(RunState.DONE);
    assertThat(world.tokens().get(0)).isEqualTo(world.tokens().get(1));
  }

  private static World shortStep() {
    return World.of(timeout(action("t", "tokened"), "1m")).hangs("tokened");
  }

  private static World withoutWorker(World world, Duration duration) {
    return lostAfter(world.hangs("tokened"), Duration.ZERO)
        .pass(SETTLE)
        .pass(duration)
        .ends(
            "tokened",
            failure(RunbookError.NO_WORKER, "no worker").with("neverStarted", true).result());
  }

  @Test
  void aRepeatThatNoWorkerTakesInTimeKeepsItsUnknownOutcomeAndItsToken() {
    World world = withoutWorker(shortStep().go(), Duration.ofMinutes(1));
    assertThat(world.view().open().held().getFirst().unknown()).isTrue();
    world.retry("t").ended(RunState.DONE);
    assertThat(world.tokens()).hasSize(3).containsOnly(world.tokens().getFirst());
  }

  @Test
  void aRunOfOlderRulesRetriesWithANewTokenAsItsHistorySays() {
    World old = shortStep().goBy(8);
    withoutWorker(old, Duration.ofMinutes(1)).retry("t").ended(RunState.DONE);
    assertThat(old.tokens().getLast()).isNotEqualTo(old.tokens().getFirst());
  }

  @Test
  void aDelayedRepeatIsSentOnlyWhileTheTargetRemembersItsToken() {
    withoutWorker(hanging(), Duration.ofMinutes(1)).ended(RunState.DONE);
    withoutWorker(hanging(), Duration.ofMinutes(11))
        .hasRan("t", "t")
        .heldAt("t", "done", "retry", "undo", "abort");
    lostAfter(hanging().throttled("tokened", Duration.ofMinutes(11)), Duration.ZERO)
        .pass(Duration.ofMinutes(12))
        .hasRan("t", "t")
        .heldAt("t", "done", "retry", "undo", "abort");
  }

  @Test
  void anAbortDuringTheBackoffOfARepeatAsksBeforeItUndoesAnything() {
    World world =
        World.of(action("a", "cordon"), action("t", "tokened"))
            .loses("tokened")
            .fails("tokened", RunbookError.TARGET_UNSENT)
            .go()
            .pass(SETTLE)
            .abort("", true);
    world.hasRan("a", "t", "t");
    assertThat(world.view().open().held().getFirst().unknown()).isTrue();
    assertThat(world.happened("t").ended(RunState.ABORTED).ran()).endsWith("a/undo");
  }

  @Test
  void pastItsLifeTheEffectIsLookedForInstead() {
    World world =
        lostAfter(
                hanging()
                    .probes(
                        "tokened",
                        new ProbeAnswer.Happened(new ActionAnswer(new TreeMap<>(), true))),
                Duration.ofMinutes(9))
            .pass(SETTLE);
    world.hasRan("t").ended(RunState.DONE);
  }

  @Test
  void pastItsLifeAPersonIsAskedWhereTheActionHasNoProbe() {
    lostAfter(hanging(), Duration.ofMinutes(9))
        .pass(SETTLE)
        .hasRan("t")
        .heldAt("t", "done", "retry", "undo", "abort");
  }

  @Test
  void afterAResetTheTokenCountsAsUsedSinceTheRunBegan() {
    World world =
        World.of(action("look", "look"), action("t", "tokened"))
            .hangs("look")
            .setBack("tokened", RESET)
            .go()
            .pass(Duration.ofMinutes(9))
            .ends("look")
            .pass(SETTLE);
    world.heldAt("t", "done", "retry", "undo", "abort");
    assertThat(world.made).anyMatch(call -> call.kind() == CallKind.PROBE);
    assertThat(world.view().open().held().getFirst().code())
        .isEqualTo(RunbookError.OUTCOME_UNKNOWN.id());
  }

  @Test
  void aLostAttemptDoesNotHideBehindALaterOneThatIsRefused() {
    World world =
        World.of(action("t", "tokened"))
            .loses("tokened")
            .fails("tokened", RunbookError.TARGET_DENIED)
            .go()
            .pass(SETTLE);
    world.hasRan("t", "t").heldAt("t", "done", "retry", "undo", "abort");
    assertThat(world.view().open().held().getFirst().unknown()).isTrue();
    world.happened("t").ended(RunState.DONE);
  }
}
