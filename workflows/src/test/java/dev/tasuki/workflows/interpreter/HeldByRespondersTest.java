package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.check;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gated;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.undoneBy;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.until;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.approval.GateProof;
import dev.tasuki.protocol.approval.GateStep;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.runs.view.parts.CleanupStep;
import dev.tasuki.runs.view.parts.ExcludedApprover;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HeldByRespondersTest {
  private static SortedMap<String, Object> fields(String name, Object value) {
    return new TreeMap<>(Map.of(name, value));
  }

  private static World other(World world, String step, Object node) {
    return world.send(world.order(WayOn.RETRY, step, fields("node", node), ""));
  }

  private static List<ActionCall> calls(World world, String activity) {
    return world.made.stream()
        .filter(call -> call.activity().equals(activity))
        .map(call -> (ActionCall) call.input())
        .toList();
  }

  private static List<Object> nodes(World world, String activity) {
    return calls(world, activity).stream().map(call -> call.input().get("node")).toList();
  }

  @Test
  void aRetryRunsWithTheInputsThatAPersonChangedUnderANewToken() {
    World world =
        World.of(action("cordon", "cordon")).fails("cordon", RunbookError.TARGET_NOT_FOUND).go();
    assertThat(world.view().open().held().getFirst().changeable()).containsExactly("node");
    other(world, "cordon", "n2").ended(RunState.DONE);
    assertThat(nodes(world, "cordon")).containsExactly("n1", "n2");
    List<ActionCall> calls = calls(world, "cordon");
    assertThat(calls.get(1).group()).isEqualTo(2);
    assertThat(calls.get(1).token()).isNotEqualTo(calls.get(0).token());
    assertThat(calls.get(0).changes()).isEmpty();
    assertThat(calls.get(1).changes()).hasSize(1);
    assertThat(world.view().progress().notes())
        .singleElement()
        .asString()
        .startsWith("hanako changed inputs");
  }

  @Test
  void theViewSaysWhoOrderedWhatAndKeepsTheNewestOrders() {
    World world = World.of(action("cordon", "cordon"));
    for (int i = 0; i < 22; i++) {
      world.fails("cordon", RunbookError.TARGET_DENIED);
    }
    world.go();
    for (int i = 0; i < 21; i++) {
      world.send(world.order(WayOn.RETRY, "cordon", false));
    }
    world.send(world.order(WayOn.SKIP, "cordon", false)).ended(RunState.DONE);

    assertThat(world.view().answers())
        .map(one -> String.join(" ", one.person(), one.what(), one.path(), "" + one.revision()))
        .hasSize(20)
        .startsWith("hanako retry cordon 3")
        .endsWith("hanako skip cordon 22");
    assertThat(world.view().progress().notes())
        .contains("Earlier answers and orders that are not listed: 2");
  }

  @Test
  void everyInputsThatAStepMayHaveChangedSomethingWithAreTakenBack() {
    World world =
        World.of(action("cordon", "cordon"), action("more", "tokened"))
            .fails("cordon", RunbookError.TARGET_DENIED)
            .fails("tokened", RunbookError.TARGET_DENIED)
            .go();
    other(world, "cordon", "n2").undo("more").ended(RunState.FAILED);
    assertThat(nodes(world, "uncordon")).containsExactly("n2", "n1");
  }

  @Test
  void inputsThatNeverRanAreNotTakenBack() {
    World world =
        World.of(gated(action("cordon", "cordon")))
            .fails("cordon", RunbookError.TARGET_DENIED)
            .go()
            .approve(World.HANAKO);
    other(world, "cordon", "n2").deny(World.TARO).ended(RunState.DENIED);
    assertThat(nodes(world, "cordon")).containsExactly("n1");
    assertThat(nodes(world, "uncordon")).containsExactly("n1");
  }

  @Test
  void underAGateChangedInputsAreAskedAnewAndWhoChangedThemDoesNotDecide() {
    World world =
        World.of(gated(action("drain", "drain")))
            .fails("drain", RunbookError.TARGET_DENIED)
            .go()
            .approve(World.HANAKO);
    other(world, "drain", "n2").askedAt("drain", 2);
    OpenApproval request = world.view().open().approvals().getFirst();
    assertThat(request.steps().getFirst().input()).containsEntry("node", "n2");
    assertThat(Text.inEnglish(request.differenceTexts()))
        .containsExactly("drain node: was \"n1\", is \"n2\"");
    assertThat(request.excluded())
        .contains(new ExcludedApprover(World.HANAKO.name(), ExcludedApprover.Why.INPUT, ""));
    world.refused(world.decision(World.HANAKO, Verdict.APPROVE), RunbookError.REQUESTER_EXCLUDED);
    world.approve(World.TARO).ended(RunState.DONE);
    assertThat(nodes(world, "drain")).containsExactly("n1", "n2");
  }

  @Test
  void aLostAttemptThatIsRepeatedBlindlyKeepsItsInputs() {
    World token = World.of(action("t", "tokened"));
    for (int i = 0; i < 30; i++) {
      token.loses("tokened");
    }
    token.go().pass(Duration.ofHours(1));
    assertThat(token.view().open().held().getFirst().changeable()).isEmpty();
    token.refused(token.order(WayOn.RETRY, "t", fields("node", "n2"), ""), RunbookError.NOT_HELD);
  }

  @Test
  void whereTheEffectCannotBeLookedForOtherInputsSayThatItDidNotHappen() {
    World world = World.of(action("mail", "mail")).loses("mail").go().pass(Duration.ofHours(1));
    other(world, "mail", "n2").ended(RunState.DONE);
    assertThat(nodes(world, "mail")).containsExactly("n1", "n2");
  }

  @Test
  void whatAFailedReadIsGivenByHandIsReadLater() {
    World world =
        World.of(
                action("seen", "look"), with(action("more", "tokened"), "x", "${steps.seen.count}"))
            .fails("look", RunbookError.TARGET_DENIED)
            .go();
    HeldStep held = world.view().open().held().getFirst();
    assertThat(held.needed()).containsExactly("count");
    assertThat(held.proof()).isTrue();
    assertThat(world.refusal(world.order(WayOn.DONE, "seen", new TreeMap<>(), "TICKET-7")))
        .contains("PARAMETER_INVALID")
        .contains("\"count\" is missing, which later steps read");
    world.send(world.order(WayOn.DONE, "seen", fields("count", "3"), "TICKET-7"));
    world.ended(RunState.DONE).state("seen", StepState.DONE);
    assertThat(calls(world, "tokened").getFirst().input()).containsEntry("x", 3L);
    assertThat(world.view().steps().getFirst().detail())
        .isEqualTo("done by hand by hanako: because (TICKET-7)");
  }

  @Test
  void whatWasDoneByHandNeedsAProofAndCanBeTakenBack() {
    World world =
        World.of(action("cordon", "cordon"), action("more", "tokened"))
            .fails("cordon", RunbookError.TARGET_DENIED)
            .fails("tokened", RunbookError.TARGET_DENIED)
            .go();
    assertThat(world.refusal(world.order(WayOn.DONE, "cordon", new TreeMap<>(), "")))
        .contains("PROOF_MISSING");
    assertThat(world.refusal(world.order(WayOn.DONE, "cordon", new TreeMap<>(), "x".repeat(301))))
        .contains("at most 300");
    world.happened("cordon").undo("more").ended(RunState.FAILED);
    assertThat(nodes(world, "uncordon")).containsExactly("n1");
  }

  @Test
  void aReadThatGivesUpSaysWhichChangeItsRetryDoesNotRepeat() {
    Step.Action renewed = until("renewed", "result.ok", "0s", "5m", OnTimeout.HOLD);
    World world =
        World.of(action("renew", "cordon"), with(renewed, "update", "${steps.renew.update}"))
            .says("cordon", "update", "u1")
            .says("look", "broken", "evicting took too long")
            .says("look", "ok", true)
            .go();
    assertThat(world.view().open().held().getFirst().why())
        .endsWith(
            "gave up: broken = \"evicting took too long\"; a retry checks again, and does not repeat renew");
    world.retry("renewed").hasRan("renew").ended(RunState.DONE);
  }

  @Test
  void aReadThatGivesUpOnNoChangeOfTheRunSaysOnlyWhy() {
    World world =
        World.of(
                action("seen", "look"),
                with(
                    until("ready", "result.ok", "0s", "5m", OnTimeout.HOLD),
                    "node",
                    "${steps.seen.node}"))
            .says("look", "node", "n4")
            .says("look", "broken", true)
            .go();
    assertThat(world.view().open().held().getFirst().why()).endsWith("gave up: broken = true");
  }

  @Test
  void anAssertIsNeitherSkippedNorDoneByHand() {
    World world =
        World.of(check("few", "false", OnFailure.HOLD))
            .go()
            .heldAt("few", "retry", "undo", "abort");
    world.refused(world.order(WayOn.DONE, "few", false), RunbookError.NOT_HELD);
    world.refused(world.order(WayOn.RETRY, "few", fields("node", "n2"), ""), RunbookError.NOT_HELD);
  }

  @Test
  void aGateListsWhatWouldTakeBackAndWhatComesFinally() {
    Step tidy = with(action("tidy", "tokened"), "node", "${run.id}");
    Step late = with(action("late", "tokened"), "node", "${state.cordon}");
    Step own = with(action("back", "mail"), "node", "${input.node}");
    World world =
        World.of(
                gatedGroup(
                    "act",
                    SampleSteps.group(
                        "in",
                        SampleSteps.lastly(tidy, late),
                        action("cordon", "cordon"),
                        undoneBy(action("drain", "drain"), own))))
            .go();
    List<CleanupStep> asides = world.view().open().approvals().getFirst().asides();
    assertThat(asides)
        .extracting(a -> a.role() + " " + a.path() + " " + a.action() + " " + a.input().get("node"))
        .containsExactly(
            "undo cordon/undo uncordon n1",
            "undo drain/undo/back mail n1",
            "finally tidy tokened " + World.ID,
            "finally late tokened known when it runs");
    world.approve(World.HANAKO).ended(RunState.DONE);
    ActionCall call = calls(world, "tokened").getLast();
    assertThat(call.approval().orElseThrow().deferred()).containsOnlyKeys("node");
    shownAside(call, "tokened");
  }

  /** As the handler sees it of what takes back or comes finally. */
  private static void shownAside(ActionCall call, String action) {
    GateProof proof = call.approval().orElseThrow();
    SortedMap<String, Object> known = new TreeMap<>(call.input());
    known.keySet().removeAll(proof.deferred().keySet());
    assertThat(proof.aside()).isTrue();
    assertThat(GateStep.askedAs(call.step()))
        .anyMatch(path ->
            Seen.covers(
                proof,
                new GateStep(
                    path, action, call.target(), known, proof.deferred(), new TreeMap<>())));
  }

  @Test
  void whatComesFinallyInALoopThatIsNotKnownYetIsListedOnceForAll() {
    World world =
        World.of(
                gatedGroup(
                    "act",
                    action("cordon", "cordon"),
                    action("seen", "look"),
                    SampleSteps.each(
                        "each",
                        "steps.seen.nodes",
                        SampleSteps.group(
                            "one",
                            SampleSteps.lastly(with(action("tidy", "tokened"), "node", "${node}")),
                            with(action("read", "look"), "node", "${node}")))))
            .says("look", "nodes", List.of("a", "b"))
            .go();
    assertThat(world.view().open().approvals().getFirst().asides())
        .extracting(CleanupStep::path)
        .containsExactly("cordon/undo", "each.*/tidy");
    world.approve(World.HANAKO).ended(RunState.DONE);
    assertThat(nodes(world, "tokened")).containsExactly("a", "b");
    ActionCall call = calls(world, "tokened").getLast();
    assertThat(call.approval().orElseThrow().deferred()).containsOnlyKeys("node");
    shownAside(call, "tokened");
  }
}
