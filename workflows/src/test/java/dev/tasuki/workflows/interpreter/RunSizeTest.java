package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.onFailure;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.undoneBy;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.with;
import static dev.tasuki.workflows.interpreter.SampleSteps.each;
import static dev.tasuki.workflows.interpreter.SampleSteps.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.interpreter.protocol.SizeLimits;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.run.Carried;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run stays within its limits of size, and can be ended when it has reached them. */
final class RunSizeTest {
  private static final int MIB = 1 << 20;
  private static final SizeLimits SMALL = new SizeLimits(5_000, 3_000);
  private static final int RULES_OF_0_6_0 = 10;

  private static String text(String letter, long bytes) {
    return letter.repeat((int) bytes);
  }

  private static HeldStep held(World world) {
    return world.view().open().held().getFirst();
  }

  /** A change, and then three reads of which the last does not fit. */
  private static World pages() {
    return World.of(
            action("cordon", "cordon"),
            each("pages", "[1, 2, 3]", onFailure(action("read", "look"), OnFailure.CONTINUE)))
        .within(SMALL)
        .says("look", "text", text("a", 2_000))
        .says("look", "text", text("b", 2_000))
        .says("look", "text", text("c", 2_000));
  }

  private static World reading(long bytes) {
    return World.of(action("read", "look")).says("look", "text", text("x", bytes)).go();
  }

  @ParameterizedTest
  @CsvSource({"0, DONE", "1, HELD"})
  void aRunKeeps32MiB(int excess, RunState state) {
    long besides = reading(1_000).weight() - 1_000;

    assertThat(besides).isBetween(1L, 50L);
    assertThat(reading(32 * MIB - besides + excess).view().state()).isEqualTo(state);
  }

  @Test
  void aReadThatDoesNotFitIsHeldWithAdviceEvenIfItMayFail() {
    World world = pages().go().state("pages.2/read", StepState.HELD);

    assertThat(held(world).code()).isEqualTo("TSK340");
    assertThat(held(world).why()).contains("may keep 5,000", "The step \"read\"", "\"keep\"");
    assertThat(world.memory()).contains(text("b", 2_000)).doesNotContain("ccc");
  }

  @Test
  void itsRetryGoesOnIfTheNewResultFits() {
    pages().go().says("look", "text", "short").retry("pages.2/read").ended(RunState.DONE);
  }

  @Test
  void aFullRunTakesBothKindsOfAbort() {
    pages().go().abort("", true).ended(RunState.ABORTED).hasRan("cordon", "cordon/undo");
    pages().go().abort("", false).ended(RunState.ABORTED).hasRan("cordon");
  }

  @Test
  void aRunOfTheLastReleaseKeepsEverything() {
    pages().goBy(RULES_OF_0_6_0).ended(RunState.DONE);
  }

  @Test
  void anEqualLongTextCountsOnce() {
    World.of(each("hosts", "[1, 2, 3, 4]", with(action("s", "cordon"), "node", text("x", 2_000))))
        .within(SMALL)
        .go()
        .ended(RunState.DONE);
  }

  @Test
  void aChangeKeepsAResultThatDoesNotFitForItsUndoAndNothingElseBegins() {
    String receipt = text("r", 6_000);
    World world =
        World.of(
                undoneBy(
                    action("change", "drain"),
                    action("check", "look"),
                    with(action("back", "uncordon"), "node", "${steps.change.receipt}")),
                action("next", "cordon"))
            .within(SMALL)
            .says("drain", "receipt", receipt)
            .go()
            .state("change", StepState.DONE)
            .state("next", StepState.HELD)
            .retry("next")
            .hasRan("change");

    assertThat(held(world).why()).contains("has not begun", "The step \"change\"");
    world.abort("", true).ended(RunState.ABORTED).hasRan("change", "change/undo/back");
    assertThat(world.lastCall("uncordon").input()).containsEntry("node", receipt);
  }

  @Test
  void computedValuesCountAndAFullRunStartsNoChild() {
    PinnedRunbook parent =
        SampleRunbooks.of(
            action("read", "look"),
            set("copy", "steps.read.text + '!'"),
            SampleSteps.runs("child", "other", Optional.empty(), true));
    World world =
        World.of(
                SampleSteps.withChild(
                    parent,
                    SampleSteps.runbook("other", new TreeMap<>(), Cover.NONE, action("s", "look"))))
            .within(SMALL)
            .says("look", "text", text("x", 2_600))
            .go()
            .state("child", StepState.HELD);

    assertThat(world.children).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, DONE", "1, HELD"})
  void theInputsOfAStepHave16MiB(int excess, RunState state) {
    String node = text("x", 16 * MIB - "{'node':''}".length() + excess);

    World world =
        World.of(action("read", "look"), with(action("s", "cordon"), "node", "${steps.read.text}"))
            .says("look", "text", node)
            .go();

    assertThat(world.view().state()).isEqualTo(state);
    assertThat(world.ran()).hasSize(1 - excess);
    assertThat(world.view().open().held()).allMatch(it -> it.why().contains("less in \"node\""));
  }

  @ParameterizedTest
  @CsvSource({"0, WAITING", "1, HELD"})
  void anApprovalRequestHas4MillionCharactersOfValues(int excess, RunState state) {
    String node = text("x", 4_000_000 - "{'node':''}".length() + excess);

    World world = World.of(SampleRunbooks.gated(with(action("s", "drain"), "node", node))).go();

    assertThat(world.view().state()).isEqualTo(state);
  }

  /** The loop and its 99 items of 100 steps each are 10,000 steps. */
  @ParameterizedTest
  @CsvSource({"0, WAITING", "1, HELD"})
  void anApprovalRequestHas10000Steps(int excess, RunState state) {
    List<Step> inItem = IntStream.range(0, 100).<Step>mapToObj(it -> set("v" + it, "1")).toList();
    Step loop =
        new Step.Loop(
            SampleRunbooks.head("items", OnFailure.HOLD),
            new Expression(IntStream.range(0, 99).boxed().toList().toString()),
            "item",
            1,
            99,
            1,
            inItem,
            Cover.NONE,
            Optional.empty(),
            OnTimeout.HOLD);
    Step[] steps = List.of(loop, action("s", "drain")).subList(0, 1 + excess).toArray(Step[]::new);

    assertThat(World.of(SampleRunbooks.gatedGroup("all", steps)).go().view().state())
        .isEqualTo(state);
  }

  private static World returning(int excess) {
    SortedMap<String, Expression> outputs = SampleSteps.expressions("pages", "steps.read.text");
    outputs.put("count", new Expression("1"));
    return World.of(
            new PinnedRunbook(
                SampleSteps.runbook("export", outputs, Cover.NONE, action("read", "look")),
                SampleRunbooks.of().actions()))
        .says("look", "text", text("x", 16 * MIB - "{'count':1,'pages':''}".length() + excess));
  }

  @Test
  void outputsOf16MiBAreReturned() {
    assertThat(returning(0).go().ended(RunState.DONE).finish().outputs().keySet())
        .containsExactly("count", "pages");
  }

  @Test
  void largerOutputsFailTheRunWithTheNameOfTheLargest() {
    World world = returning(1).go().ended(RunState.FAILED);

    assertThat(world.finish().message().english()).contains("TSK340", "The largest is \"pages\"");
    assertThat(world.finish().outputs()).isEmpty();
    assertThat(world.view().results().outputs()).isEmpty();
  }

  @Test
  void aRunOfTheLastReleaseEndsAsItsJournalSays() {
    returning(1).goBy(RULES_OF_0_6_0).ended(RunState.DONE);
  }

  @Test
  void aVeryLargeStateIsCarriedInPiecesThatTheLastReleaseCanRead() {
    byte[] noise = new byte[13 * MIB];
    new Random(1).nextBytes(noise);
    String memory =
        World.of(each("pages", "[1, 2, 3]", action("read", "look")))
            .says("look", "text", Base64.getEncoder().encodeToString(noise))
            .go()
            .memory();

    Carried carried =
        Carried.of(
            Json.read(memory, RunMemory.class),
            new Lineage(Optional.empty(), World.BEGIN),
            new TreeMap<>());

    assertThat(carried.packed().orElseThrow().length()).isLessThan(20_000_000);
    assertThat(carried.packedRest().size()).isEqualTo(1);
    assertThat(Json.write(Json.read(Json.write(carried), Carried.class).unpacked()).equals(memory))
        .isTrue();
  }
}
