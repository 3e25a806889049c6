package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gatedGroup;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.NowText;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a run says that it still needs, and how it comes to ask by a changed policy. */
final class MissingApprovalsTest {
  private static GatePolicy needs(String... groups) {
    return new GatePolicy(
        Stream.of(groups).map(List::of).toList(), Duration.ofMinutes(30), Duration.ofHours(1));
  }

  private static World asking(String... groups) {
    return World.of(gatedGroup("act", action("drain", "drain"))).policy(needs(groups)).go();
  }

  private static Text approve(World world, Person person) {
    DecisionRecord decision = world.decision(person, Verdict.APPROVE);
    return world.send(decision).reply(decision.clickId(), person).orElseThrow();
  }

  private static CommandRecord retry(int revision) {
    return new CommandRecord(
        World.RUN.workflowId(),
        World.RUN.firstRunId(),
        "act",
        revision,
        WayOn.RETRY,
        false,
        World.STRANGER,
        "",
        "retry-" + revision,
        World.BEGIN,
        new TreeMap<>(),
        "");
  }

  @Test
  void afterOneOfTwoApprovalsOnlyTheOtherIsNeeded() {
    World world = asking("@sre", "@sre");
    assertThat(world.view().progress().now()).startsWith("waits for 2 members of @sre to answer");
    assertThat(approve(world, World.HANAKO).english())
        .isEqualTo("Counted: 1 of 2 approvals. Still needed: @sre.");
    assertThat(world.view().progress().now())
        .startsWith("has 1 of 2 approvals and waits for @sre to answer");
    assertThat(NowText.of(world.view(), Locale.JAPANESE)).contains("2 件中 1 件");
  }

  @Test
  void aGroupThatHasApprovedIsNotWaitedFor() {
    World world = asking("@sre", "@sales", "@sales");
    Text said = approve(world, World.HANAKO);
    assertThat(said.english())
        .isEqualTo("Counted: 1 of 3 approvals. Still needed: 2 members of @sales.");
    assertThat(said.in(Locale.JAPANESE)).contains("3 件中 1 件", "@sales のうち 2 名");
    assertThat(world.view().open().approvals().getFirst().awaited()).containsExactly("@sales");
  }

  @Test
  void aSecondApprovalOfTheSameGroupIsNotProgress() {
    World world = asking("@sre", "@sales").approve(World.HANAKO);
    assertThat(approve(world, World.TARO).english())
        .endsWith("1 of 2 approvals. Still needed: @sales.");
  }

  @Test
  void aMemberOfBothGroupsLeavesEitherToGiveTheSecondApproval() {
    World world = asking("@sre", "@dba");
    assertThat(approve(world, World.TARO).english()).endsWith("Still needed: @dba or @sre.");
    world.approve(World.HANAKO).ended(RunState.DONE);
  }

  @Test
  void aRequestThatExpiresHalfApprovedSaysWhatWasMissing() {
    World world = asking("@sre", "@dba").approve(World.HANAKO).pass(Duration.ofMinutes(31));
    assertThat(world.view().open().held().getFirst().why())
        .startsWith("Only 1 of 2 approvals came in time. Still needed: @dba.");
  }

  @Test
  void anApprovalThatTheWorkerFindsTooWeakIsAskedAgainByTheNewRule() {
    World world = asking("@sre").policy(needs("@sre", "@sre"));
    world.fails("drain", RunbookError.APPROVAL_STALE).approve(World.HANAKO).askedAt("act", 2);
    world.approve(World.HANAKO).askedAt("act", 2).approve(World.TARO).ended(RunState.DONE);
  }

  @Test
  void aRequestToAGroupThatIsGoneIsAskedAgainByRetry() {
    World world = asking("@sre", "@gone").approve(World.HANAKO).policy(needs("@sales"));
    assertThat(world.refusal(world.decision(World.STRANGER, Verdict.APPROVE)))
        .endsWith("tasuki retry " + World.RUN.workflowId() + " act");
    world.send(retry(1)).askedAt("act", 2).hasRan();
    assertThat(world.view().open().approvals().getFirst().approved()).isEmpty();
    world.approve(World.STRANGER).ended(RunState.DONE);
  }

  @Test
  void aRetryOfAnotherRevisionDropsNoApprovals() {
    asking("@sre", "@dba").approve(World.HANAKO).refused(retry(2), RunbookError.NOT_HELD);
  }
}
