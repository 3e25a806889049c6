package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static dev.tasuki.workflows.interpreter.SampleSteps.choose;
import static dev.tasuki.workflows.interpreter.SampleSteps.group;
import static dev.tasuki.workflows.interpreter.SampleSteps.lastly;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.standing.StandingClaim;
import dev.tasuki.runbook.definition.OnFailure;
import dev.tasuki.runbook.definition.OnTimeout;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.standing.StandingProof;
import dev.tasuki.runs.standing.StandingRecord;
import dev.tasuki.runs.standing.StandingTerms;
import dev.tasuki.runs.standing.ValueBound;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What a run does after a worker has said that a standing approval covers its gate. */
final class StandingGateTest {
  private static final GatePolicy POLICY =
      new GatePolicy(
          List.of(List.of("@sre")),
          Duration.ofHours(1),
          Duration.ofHours(1),
          List.of(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          true);

  private static World around(Step between) {
    return World.scheduled(gatedGroup("act", action("a", "cordon"), between, action("b", "drain")))
        .policy(POLICY)
        .hangs(ActivityNames.STANDING_CLAIM);
  }

  private static World covered(World world) {
    return claimed(world.go());
  }

  private static World claimed(World world) {
    StandingTerms terms =
        new StandingTerms(
            "node-replace",
            "sha256:1",
            "prod-a",
            "schedule:node-replace",
            new ValueBound.Anything(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            Risk.DISRUPTIVE,
            List.of(),
            List.of(),
            1,
            1,
            World.BEGIN.plus(Duration.ofDays(1)),
            Optional.empty());
    StandingRecord request =
        new StandingRecord("sa-1", terms, World.REQUESTER, "", World.BEGIN, Optional.empty());
    return world.endsWith(
        ActivityNames.STANDING_CLAIM,
        new StandingClaim.Verdict(
            Optional.of(new StandingProof(Signed.unsigned(request), List.of())), List.of()));
  }

  private static void asksBeforeTheNextChange(World world) {
    world.hasRan("a").askedAt("act", 2);
    assertThat(Text.inEnglish(world.view().open().approvals().getFirst().differenceTexts()))
        .anyMatch(it -> it.contains("A step was held, or a person was asked."));
    world.approve(World.HANAKO).hasRan("a", "b").ended(RunState.DONE);
  }

  @Test
  void theRunOfAPersonClaimsNoStandingApproval() {
    World.of(SampleRunbooks.gated(action("a", "drain")))
        .policy(POLICY)
        .hangs(ActivityNames.STANDING_CLAIM)
        .go()
        .askedAt("a", 1);
  }

  @Test
  void aRunThatNeedsNobodyAsksNobody() {
    covered(around(action("check", "look"))).hasRan("a", "b").ended(RunState.DONE);
  }

  @Test
  void aPassThatHasOnlyLapsedIsClaimedAgainAndAnyOtherGoesToApprovers() {
    World lapsed = covered(around(action("check", "look")).hangs("look"));
    lapsed.hangs(ActivityNames.STANDING_CLAIM).later(Duration.ofMinutes(90)).ends("look");
    assertThat(lapsed.silent)
        .map(RunOrder.Call::activity)
        .containsExactly(ActivityNames.STANDING_CLAIM);

    World changed = around(action("check", "look")).fails("drain", RunbookError.APPROVAL_STALE);
    covered(changed).hangs(ActivityNames.STANDING_CLAIM).askedAt("act", 2);
    assertThat(changed.made)
        .filteredOn(it -> it.activity().equals(ActivityNames.STANDING_CLAIM))
        .hasSize(1);
  }

  @Test
  void anApprovalOfAPersonThatHasLapsedIsNotReplacedByAStandingOne() {
    World world = around(action("check", "look")).hangs("look").go();
    world.endsWith(
        ActivityNames.STANDING_CLAIM, new StandingClaim.Verdict(Optional.empty(), List.of()));

    world
        .approve(World.HANAKO)
        .hangs(ActivityNames.STANDING_CLAIM)
        .later(Duration.ofMinutes(90))
        .ends("look")
        .askedAt("act", 2);
  }

  @Test
  void afterAHeldCheckIsSkippedTheRemainingChangesNeedApprovers() {
    World world = around(action("check", "look")).fails("look", RunbookError.TARGET_DENIED);
    asksBeforeTheNextChange(covered(world).skip("check"));
  }

  @Test
  void afterAFormTheRemainingChangesNeedApprovers() {
    Step form =
        new Step.Ask(
            SampleRunbooks.head("confirm", OnFailure.HOLD),
            new Template("Has the traffic moved?"),
            List.of("@sre"),
            List.of(),
            List.of(),
            Optional.empty(),
            OnTimeout.HOLD);
    World world = covered(around(form));
    asksBeforeTheNextChange(world.send(world.answer(World.TARO, "confirm", new TreeMap<>())));
  }

  @Test
  void aRequestThatHasChangedDuringItsClaimGoesToApprovers() {
    String isLater = "now > timestamp('%s')".formatted(World.BEGIN);
    Step withCleanUp = group("more", lastly(action("back", "uncordon")), action("x", "look"));
    World world = around(choose("which", isLater, withCleanUp, action("y", "look"))).go();

    claimed(world.later(Duration.ofSeconds(1))).hasRan().askedAt("act", 1);
  }
}
