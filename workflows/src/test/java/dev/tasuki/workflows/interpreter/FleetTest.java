package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gate;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.head;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.onFailure;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.with;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.withScripts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.ItemCount;
import dev.tasuki.runbook.definition.OnDenied;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepHeading;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.asked.ApprovalCard;
import dev.tasuki.runs.view.asked.CardRow;
import dev.tasuki.runs.view.asked.HostingWarning;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.runs.view.loop.LoopCard;
import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.json.JsonSize;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.run.Carried;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Loops with many items: their pace, their commands, and what users see of them. */
final class FleetTest {
  private static final String SCRIPT = "script";
  private static final ExecutionReport DONE =
      new ExecutionReport.Succeeded(new ActionAnswer(new TreeMap<>(), true));
  private static final ExecutionReport FAILED = new ExecutionReport.Failed(Text.literal("exit 3"));
  private static final ExecutionReport LOST = new ExecutionReport.Lost(Text.literal("rebooted"));

  /** A gated loop with one script for each of the hosts h0, h1 and so on. */
  private static PinnedRunbook fleet(
      int hosts, int atOnce, String waves, String tolerate, Step... after) {
    String list =
        IntStream.range(0, hosts)
            .mapToObj(it -> "'h" + it + "'")
            .collect(Collectors.joining(", ", "[", "]"));
    return fleet(list, atOnce, waves, tolerate, after);
  }

  private static PinnedRunbook fleet(
      String list, int atOnce, String waves, String tolerate, Step... after) {
    Step.Action script =
        with(
            with(with(action("s", SCRIPT), "note", "as on h3"), "host", "${host}"),
            "node",
            "${host == 'h7' ? 'odd' : 'usual'}");
    return withScripts(
        new Step.Loop(
            head("each", OnFailure.HOLD),
            new Expression(list),
            "host",
            atOnce,
            1000,
            atOnce,
            Stream.concat(Stream.of(script), Stream.of(after)).toList(),
            Cover.of(Optional.of(gate(OnDenied.UNDO))),
            Optional.empty(),
            OnTimeout.HOLD,
            Stream.of(waves.split(" ")).flatMap(it -> ItemCount.parse(it).stream()).toList(),
            ItemCount.parse(tolerate),
            Optional.empty()));
  }

  private static World reporting(PinnedRunbook runbook, ExecutionReport... reports) {
    World world = World.of(runbook);
    Stream.of(reports).forEach(it -> world.reports(SCRIPT, it));
    return world.go().approve(World.HANAKO);
  }

  private static RunView folded(World world) {
    return world.folded(ItemSelection.SAMPLES).orElseThrow();
  }

  private static String counts(World world) {
    return LoopCard.of(folded(world), Locale.ENGLISH, it -> it).getFirst().counts();
  }

  private static List<String> rows(RunView view) {
    return ApprovalCard.of(view, view.open().approvals().getFirst(), Locale.ENGLISH, it -> it)
        .rows()
        .stream()
        .map(CardRow::plain)
        .toList();
  }

  @Test
  void aRequestShowsOneItemOfEachKindAndStillBindsAll() {
    World world = World.of(fleet(30, 10, "1 50%", "10%")).go();
    RunView view = folded(world);

    assertThat(view.open().approvals().getFirst().steps())
        .extracting(CoveredStep::path)
        .containsExactly("each.0/s", "each.7/s");
    assertThat(view.leftOut().orElseThrow().covered()).isEqualTo(28);
    assertThat(view.open().approvals().getFirst().digest())
        .isEqualTo(world.view().open().approvals().getFirst().digest());
    assertThat(world.view().open().approvals().getFirst().steps()).hasSize(30);
    assertThat(rows(view))
        .contains(
            "Unlike the other items: h7: node=odd",
            "Items: 30 (h0, h1, h2 and 27 more)",
            "Order: 3 waves (1, 15, 14), up to 10 at a time",
            "Stops: after 13 failed items; it goes on past the first 3 without asking",
            "Valid for: 23h, unless the run stands still for 1h");
  }

  @Test
  void theOneHostOnWhichTasukiRunsIsNotFoldedAwayAndChangesNoDigest() {
    World world = World.of(fleet(30, 10, "1 50%", "10%"));
    for (int host = 0; host < 30; host++) {
      Text warning = HostingWarning.asEffect(Text.of("hosting.host", "h" + host));
      world.foresees(SCRIPT, host == 21 ? List.of(warning) : List.of());
    }
    RunView view = folded(world.go());
    RunView elsewhere = folded(World.of(fleet(30, 10, "1 50%", "10%")).go());

    assertThat(rows(view).getFirst())
        .startsWith("This can interrupt Tasuki itself: The script runs on h21,");
    assertThat(rows(view))
        .contains("Unlike the other items: h7: node=odd; h21: it can interrupt Tasuki itself");
    assertThat(view.open().approvals().getFirst().digest())
        .isEqualTo(elsewhere.open().approvals().getFirst().digest());
  }

  @Test
  void aRequestNamesTheStepsWhoseFailuresNeverStopTheLoop() {
    Step optional = onFailure(action("next", "uncordon"), OnFailure.CONTINUE);

    assertThat(rows(folded(World.of(fleet(6, 1, "", "", optional)).go())))
        .contains(
            "Stops: after the first failed item; a failure of these steps never stops it: next");
  }

  @Test
  void anInputDoesNotHideAVariableOfTheSameName() {
    Map<String, String> env = Map.of("identity", "${host == 'h2' ? 'odd' : 'usual'}");
    Step step = with(with(action("next", SCRIPT), "identity", "deploy"), "env", new TreeMap<>(env));

    assertThat(rows(folded(World.of(fleet(6, 1, "", "", step)).go())))
        .anyMatch(it -> it.contains("h2: identity=odd"));
  }

  @Test
  void everyItemCanBeReadByItsNameOrInAPage() {
    World world = World.of(fleet(101, 10, "", "")).go();

    assertThat(
            world
                .folded(ItemSelection.of("h42"))
                .orElseThrow()
                .open()
                .approvals()
                .getFirst()
                .steps())
        .extracting(CoveredStep::path)
        .containsExactly("each.42/s");
    assertThat(world.folded(ItemSelection.of("h101"))).isEmpty();
    assertThat(world.folded(ItemSelection.read("", "", 1)).orElseThrow().loops().getFirst().more())
        .isTrue();
    assertThat(
            world
                .folded(ItemSelection.read("", "waiting", 2))
                .orElseThrow()
                .loops()
                .getFirst()
                .items())
        .extracting(one -> one.detailText().english())
        .containsExactly("host=h100");
  }

  @Test
  void aWaveBeginsOnlyWhenTheOneBeforeHasEnded() {
    World world =
        World.of(fleet(6, 6, "1 2", ""))
            .hangs("script/follow")
            .hangs("script/follow")
            .go()
            .approve(World.HANAKO);

    world
        .hasRan("each.0/s")
        .endsWith("script/follow", DONE)
        .hasRan("each.0/s", "each.1/s", "each.2/s");
    assertThat(world.endsWith("script/follow", DONE).ended(RunState.DONE).ran()).hasSize(6);
  }

  @Test
  void aToleratedFailureLeavesOutTheRestOfItsItemAndTheNextOneHolds() {
    World world = reporting(fleet(6, 1, "", "1", action("next", "uncordon")), FAILED, DONE, FAILED);

    world
        .hasRan("each.0/s", "each.1/s", "each.1/next", "each.2/s")
        .state("each.2/s", StepState.HELD);
    assertThat(counts(world)).isEqualTo("2 failed, 1 done, 3 waiting");
    assertThat(world.retry("each.2/s").ended(RunState.DONE).view().results().caveat()).isPresent();
  }

  @Test
  void anItemThatIsANumberIsTakenNeitherForAnExitCodeNorForACount() {
    World world = reporting(fleet("['3', '4']", 1, "", "1"), FAILED).ended(RunState.DONE);

    assertThat(folded(world).loops().getFirst().groups().getFirst().detailText().english())
        .endsWith("exit 3");
    assertThat(world.view().result().english()).contains("\"3\" failed");
  }

  @Test
  void anUnknownOutcomeIsNeitherToleratedNorSkippedNorRetriedInBulk() {
    World world = reporting(fleet(6, 1, "", "100%"), LOST).pass(Duration.ofMinutes(1));

    world.heldAt("each.0/s", "done", "retry", "undo", "abort").hasRan("each.0/s");
    world.refused(world.order(WayOn.SKIP_ITEM, "each.0/s", false), RunbookError.NOT_HELD);
    world.refused(world.order(WayOn.RETRY_FAILED, "each.0/s", false), RunbookError.NOT_HELD);
    assertThat(counts(world)).startsWith("1 unknown");
  }

  @Test
  void oneCommandRetriesAllFailedItemsAndSaysWhatRunsAgain() {
    World world = reporting(fleet(6, 6, "", ""), FAILED, DONE, FAILED);
    HeldStep offered = folded(world).open().held().getFirst();

    assertThat(offered.previews())
        .extracting(one -> one.saysText().english())
        .anyMatch(it ->
            it.endsWith("On 2 of them the failed change has already run, and runs again: h0, h2."));
    world.send(world.order(WayOn.RETRY_FAILED, offered.path(), false)).ended(RunState.DONE);
    assertThat(world.ran()).hasSize(8).endsWith("each.0/s", "each.2/s");
  }

  @Test
  void aSkippedItemGetsNoFurtherStepAndANewRunTakesOnlyThatItem() {
    PinnedRunbook runbook = fleet(6, 1, "", "", action("next", "uncordon"));
    World first = reporting(runbook, DONE, FAILED);

    first.send(first.order(WayOn.SKIP_ITEM, "each.1/s", false)).ended(RunState.DONE);
    assertThat(first.ran()).hasSize(11).doesNotContain("each.1/next");
    assertThat(folded(first).offersRerun()).isTrue();

    World second = World.rerunning(first, runbook).go().askedAt("each", 1);
    assertThat(rows(folded(second)))
        .anyMatch(it -> it.contains("1 change has already run on them: h1: s."));
    assertThat(
            second.approve(World.HANAKO).hasRan("each.0/s", "each.0/next").lastCall(SCRIPT).input())
        .containsEntry("host", "h1");
  }

  @Test
  void aFoldedViewShowsTheItemThatHasFailedAndWasSkipped() {
    World world = reporting(fleet(6, 1, "", ""), DONE, FAILED);

    world.send(world.order(WayOn.SKIP_ITEM, "each.1/s", false)).ended(RunState.DONE);

    assertThat(folded(world).changes().stream().map(it -> it.path())).contains("each.1/s");
    assertThat(counts(world)).isEqualTo("1 skipped, 5 done");
    assertThat(StepHeading.named(folded(world), "each.2/s", Locale.ENGLISH))
        .startsWith("s, in item 3 of ");
  }

  @Test
  void aRetryOfAllSaysThatItLeavesOutToleratedItems() {
    World world = reporting(fleet(6, 6, "", "1"), FAILED, FAILED, FAILED);

    assertThat(folded(world).open().held().getFirst().previews())
        .extracting(one -> one.saysText().english())
        .anyMatch(
            it -> it.contains("2 items") && it.contains("1 item whose failure was tolerated"));
  }

  @Test
  void aHostThatWasNeverReachedIsReportedAsUnchangedWithinAMinute() {
    World world = World.of(fleet(6, 1, "", ""));
    IntStream.range(0, 20)
        .forEach(
            _ -> world.refuses("script/reserve", RunbookError.TARGET_UNSENT, "no route to host"));

    world.go().approve(World.HANAKO).pass(Duration.ofSeconds(40)).hasRan();

    assertThat(counts(world)).isEqualTo("1 unreachable, 0 done, 5 waiting");
    assertThat(folded(world).changeCount()).isZero();
  }

  @Test
  void aToleratedHostThatWasNeverReachedIsCalledUnreachableAndNotCountedAsDone() {
    World world = World.of(fleet(2, 1, "", "2"));
    IntStream.range(0, 40)
        .forEach(
            _ -> world.refuses("script/reserve", RunbookError.TARGET_UNSENT, "no route to host"));

    world.go().approve(World.HANAKO).pass(Duration.ofMinutes(3)).ended(RunState.DONE);
    RunView view = folded(world);

    assertThat(counts(world)).isEqualTo("2 unreachable, 0 done");
    assertThat(view.result().english()).contains("h0 could not be reached; h1 could not");
    assertThat(view.result().in(Locale.JAPANESE)).contains("h0 には接続できませんでした").doesNotContain("失敗");
  }

  @Test
  void theStepOfALoopSaysHowManyItemsAreDoneUnlessAllAre() {
    World partly = reporting(fleet(6, 1, "", "1"), FAILED).ended(RunState.DONE);
    World wholly = reporting(fleet(6, 1, "", "1")).ended(RunState.DONE);

    assertThat(Stream.of(partly, wholly))
        .extracting(it -> LoopCard.withProgress(folded(it), folded(it).steps().getFirst()).detail())
        .containsExactly("5 of 6 items done", "6 items");
  }

  @Test
  void aRolloutKeepsItsApprovalWhileItWorksAndLosesItInAStandstill() {
    Step pause = new Step.Wait(head("pause", OnFailure.HOLD), new Template("15m"));
    World steady = reporting(fleet(6, 1, "", "", pause));
    World held = reporting(fleet(6, 1, "", ""), FAILED);

    steady.pass(Duration.ofMinutes(95)).ended(RunState.DONE);
    held.pass(Duration.ofMinutes(61)).retry("each.0/s").askedAt("each", 2).hasRan("each.0/s");
  }

  @Test
  void aCarriedStateHoldsALongTextOnce() {
    String text = "long ".repeat(4_000);
    World world =
        World.of(fleet(20, 1, "", "", with(action("next", "uncordon"), "node", text))).go();
    Carried carried =
        Carried.of(
            Json.read(world.memory(), RunMemory.class),
            new Lineage(Optional.empty(), World.BEGIN),
            new TreeMap<>());

    assertThat(Json.write(carried)).hasSizeLessThan(text.length());
    assertThat(Json.write(Json.read(Json.write(carried), Carried.class).unpacked()))
        .isEqualTo(world.memory());
  }

  @Test
  void theSizeOfAViewIsKnownWithoutWritingAllOfIt() {
    RunView view = World.of(fleet(30, 1, "", "")).go().view();
    int bytes = Json.write(view).getBytes(StandardCharsets.UTF_8).length;

    assertThat(List.of(100, bytes - 1, bytes))
        .map(it -> JsonSize.isAtMost(view, it))
        .containsExactly(false, false, true);
  }

  @Test
  void onlyAnItemThatWaitsInALoopThatHasBegunIsSkippedBeforeItsTurn() {
    World world = World.of(fleet(6, 1, "", "")).reports(SCRIPT, DONE).reports(SCRIPT, FAILED).go();

    assertThat(world.refusal(skip(world, "each.4"))).contains("before its loop has begun");
    world.approve(World.HANAKO).send(skip(world, "each.4"));
    for (String item : List.of("each.0", "each.1", "each.4")) {
      assertThat(world.refusal(skip(world, item))).contains("cannot be skipped now");
    }
    assertThat(counts(world)).contains("1 skipped", "3 waiting");

    world.pass(Duration.ofMinutes(61)).retry("each.1/s").askedAt("each", 2);
    assertThat(world.view().open().approvals().getFirst().steps())
        .extracting(CoveredStep::path)
        .containsExactly("each.1/s", "each.2/s", "each.3/s", "each.5/s");
    world.approve(World.HANAKO).ended(RunState.DONE);
    assertThat(world.ran()).contains("each.5/s").doesNotContain("each.4/s");
    assertThat(world.view().result().english()).contains("5 of 6", "h4 was skipped by");
  }

  private static CommandRecord skip(World world, String item) {
    RunView run = world.view();
    return new CommandRecord(
        run.id(),
        run.start().firstRunId(),
        item,
        0,
        WayOn.SKIP_ITEM,
        false,
        World.HANAKO,
        "busy",
        UUID.randomUUID().toString(),
        World.BEGIN);
  }

  @Test
  void aRequestWithTooManyStepsOrValuesIsHeldBeforeAnyChange() {
    Step[] many =
        IntStream.range(0, 9).mapToObj(it -> action("next" + it, "uncordon")).toArray(Step[]::new);
    Step large = with(action("next", "uncordon"), "node", "long ".repeat(10_000));

    assertThat(World.of(fleet(1000, 1, "", "", many)).go().hasRan().view().open().held())
        .singleElement()
        .extracting(HeldStep::why)
        .asString()
        .contains("at most 10,000 steps");
    assertThat(World.of(fleet(100, 1, "", "", large)).go().hasRan().view().open().held())
        .singleElement()
        .extracting(HeldStep::why)
        .asString()
        .contains("4 MB");
  }

  @Test
  void aFailedItemStaysFailedDuringARollbackAndAFailedUndoSaysWhy() {
    World world =
        World.of(fleet(6, 1, "", "", action("next", "cordon")))
            .reports(SCRIPT, DONE)
            .reports(SCRIPT, FAILED)
            .refuses("uncordon", RunbookError.TARGET_DENIED, "no right")
            .go()
            .approve(World.HANAKO);

    world.send(world.order(WayOn.ABORT, "each.1/s", true));

    assertThat(counts(world)).isEqualTo("2 failed, 0 done, 4 waiting");
    assertThat(folded(world).loops().getFirst().groups())
        .anyMatch(it -> it.detailText().english().matches("UNDO FAILED: .*no right"));
  }
}
