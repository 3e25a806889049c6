package dev.tasuki.workflows.interpreter;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.gated;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.notice.PageRequest;
import dev.tasuki.protocol.notice.Paged;
import dev.tasuki.runs.signed.BreakGlass;
import dev.tasuki.runs.signed.BrokenGate;
import dev.tasuki.runs.signed.ContainFirst;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Gates that wait: reminders, escalation, break-glass, and what has to be typed. */
final class EscalationTest {
  private static final Duration HALF_AN_HOUR = Duration.ofMinutes(30);
  private static final Person CHIEF = new Person("chie", List.of("@chiefs"));
  private static final Person BREAKER = new Person("ken", List.of("@breakers"));

  private static World drain(List<String> escalation, Optional<BreakGlass> glass) {
    return World.of(gated(action("drain", "drain")))
        .policy(
            new GatePolicy(
                List.of(List.of("@sre")), HALF_AN_HOUR, Duration.ofHours(1), escalation, glass))
        .go();
  }

  private static OpenApproval question(World world) {
    return world.view().open().approvals().getFirst();
  }

  private static <T> List<T> asked(World world, String activity, Class<T> type) {
    return world.made.stream()
        .filter(call -> call.activity().equals(activity))
        .map(call -> type.cast(call.input()))
        .toList();
  }

  @Test
  void peopleAreRemindedAtHalfTime() {
    World world = drain(List.of(), Optional.empty());
    assertThat(question(world).reminders()).isZero();
    world.pass(Duration.ofMinutes(15));
    assertThat(question(world).reminders()).isEqualTo(1);
    world.approve(World.HANAKO).ended(RunState.DONE);
  }

  @Test
  void anAnswerThatOvertakesTheTimerOfAnExpiredQuestionDoesNotCount() {
    World world = drain(List.of(), Optional.empty());
    DecisionRecord late = world.decision(World.HANAKO, Verdict.APPROVE);
    world.later(HALF_AN_HOUR).refused(late, RunbookError.QUESTION_CLOSED);
  }

  @Test
  void whoStandsBehindTheApproversIsPagedAndMayDecideOnceTimeIsUp() {
    World world = drain(List.of("@chiefs"), Optional.empty());
    world.refused(world.decision(CHIEF, Verdict.APPROVE), RunbookError.NOT_APPROVER);
    int revision = question(world).revision();
    String digest = question(world).digest();
    world.pass(HALF_AN_HOUR);
    assertThat(question(world).escalated()).isTrue();
    assertThat(question(world).revision())
        .as("nothing of what is asked has changed")
        .isEqualTo(revision);
    assertThat(question(world).digest()).isEqualTo(digest);
    assertThat(asked(world, ActivityNames.PAGE, PageRequest.class))
        .singleElement()
        .satisfies(page -> {
          assertThat(page.groups()).containsExactly("@chiefs");
          assertThat(page.summaryText().english())
              .contains("Nobody answers: Replace it?", "prod-a");
        });
    world.approve(CHIEF).hasRan("drain").ended(RunState.DONE);
  }

  @Test
  void eachGroupThatTheEscalationMissedIsNamed() {
    World world =
        drain(List.of("@dba", "@net", "@chiefs"), Optional.empty())
            .pages(
                new Paged(
                    List.of("@chiefs"),
                    List.of("@net"),
                    List.of(new Paged.Failed("@dba", Text.literal("400")))))
            .pass(HALF_AN_HOUR);
    assertThat(world.view().progress().notes())
        .containsExactly(
            "No pager is configured for @net; whoever reads this, wake them.",
            "@dba was not reached: 400");
  }

  @Test
  void afterTheEscalationSilenceHoldsTheRunAndRetryAsksAgain() {
    World world =
        drain(List.of("@chiefs"), Optional.empty())
            .pass(Duration.ofMinutes(60))
            .heldAt("drain", "retry", "undo", "abort")
            .hasRan();
    world.retry("drain").askedAt("drain", 2);
    assertThat(question(world).escalated()).as("the approvers are asked first again").isFalse();
    world.refused(world.decision(CHIEF, Verdict.APPROVE), RunbookError.NOT_APPROVER);
  }

  @Test
  void oneOfTheBreakGlassGroupPassesItAloneEvenWhoAskedForTheRun() {
    World world = drain(List.of(), Optional.of(new BreakGlass("@breakers", "@chiefs")));
    world.refused(broken(world, BREAKER, " "), RunbookError.REASON_MISSING);
    world.refused(broken(world, World.HANAKO, "fire"), RunbookError.BREAK_GLASS_REFUSED);
    Person requester = new Person(World.REQUESTER.name(), List.of("@breakers"));
    world.send(broken(world, requester, "fire")).hasRan("drain").ended(RunState.DONE);
    assertThat(asked(world, ActivityNames.PAGE, PageRequest.class))
        .extracting(PageRequest::groups)
        .containsExactly(List.of("@chiefs"));
    assertThat(asked(world, ActivityNames.REVIEW, BrokenGate.class))
        .singleElement()
        .satisfies(gate -> {
          assertThat(gate.person()).isEqualTo(requester.name());
          assertThat(gate.reason()).isEqualTo("fire");
          assertThat(gate.review()).isEqualTo("@chiefs");
        });
    assertThat(world.view().progress().notes())
        .anyMatch(note -> note.contains("Break-glass at drain"));
  }

  private static World containing(String... actions) {
    return World.of(gated(action("drain", "drain")))
        .policy(
            new GatePolicy(
                List.of(List.of("@sre")),
                HALF_AN_HOUR,
                Duration.ofHours(1),
                List.of(),
                Optional.empty(),
                Optional.of(
                    new ContainFirst(
                        List.of(actions), List.of(), "@csirt", Duration.ofMinutes(20)))))
        .go();
  }

  @Test
  void aContainmentBeginsAtOnceAndIsReviewedAfterwards() {
    World world = containing("drain").hasRan("drain").ended(RunState.DONE);
    assertThat(asked(world, ActivityNames.PAGE, PageRequest.class))
        .extracting(PageRequest::groups)
        .containsExactly(List.of("@csirt"));
    assertThat(asked(world, ActivityNames.REVIEW, BrokenGate.class))
        .singleElement()
        .satisfies(gate -> assertThat(gate.within()).contains(Duration.ofMinutes(20)));
    assertThat(world.view().progress().notes())
        .anyMatch(note -> note.contains("without an approval"));
  }

  @Test
  void whatIsNoContainmentIsAskedAsEver() {
    World world = containing("cordon").hasRan();
    assertThat(question(world).gate()).isEqualTo("drain");
  }

  @Test
  void withoutARuleNobodyPassesAlone() {
    World world = drain(List.of(), Optional.empty());
    world.refused(broken(world, BREAKER, "fire"), RunbookError.BREAK_GLASS_REFUSED);
  }

  @Test
  void theRunDoesNotEndBeforeItsReviewIsAskedFor() {
    World world =
        World.of(gated(action("drain", "drain")))
            .policy(
                new GatePolicy(
                    List.of(List.of("@sre")),
                    HALF_AN_HOUR,
                    Duration.ofHours(1),
                    List.of(),
                    Optional.of(new BreakGlass("@breakers", "@chiefs"))))
            .hangs(ActivityNames.REVIEW)
            .go();
    world.send(broken(world, BREAKER, "fire")).hasRan("drain");
    assertThat(world.view().progress().ended()).isEmpty();
    world.ends(
        ActivityNames.REVIEW,
        CallFailure.reported(RunbookError.TEMPORAL_UNREACHABLE, Text.unkeyed("no")));
    world.ended(RunState.DONE);
    assertThat(world.view().progress().notes())
        .anyMatch(note -> note.contains("ask for it by hand"));
  }

  @Test
  void whatCannotBeTakenBackIsApprovedByTypingTheName() {
    World world = World.of(gated(action("wipe", "wipe"))).go();
    assertThat(question(world).confirm()).isEqualTo("prod-a");
    world.refused(world.decision(World.HANAKO, Verdict.APPROVE), RunbookError.CONFIRMATION_MISSING);
    world.refused(typed(world, "prod-b"), RunbookError.CONFIRMATION_MISSING);
    world.send(typed(world, "prod-a")).hasRan("wipe").ended(RunState.DONE);
  }

  @Test
  void withoutATargetTheRunbookIsTypedAndProgramsMayStillSendNone() {
    for (String name : List.of("node-replace", "none")) {
      World world = World.withoutTarget(gated(action("wipe", "wipe"))).go();
      assertThat(question(world).confirm()).isEqualTo("node-replace");
      world.refused(typed(world, ""), RunbookError.CONFIRMATION_MISSING);
      world.send(typed(world, name)).hasRan("wipe");
    }
  }

  @Test
  void anAbortedRunNoLongerSaysThatItWaits() {
    World world = World.of(gated(action("wipe", "wipe"))).go();
    assertThat(world.view().steps()).anyMatch(step -> step.detail().startsWith("waits"));

    assertThat(world.abort("", false).view().steps())
        .noneMatch(step -> step.detail().startsWith("waits"))
        .anyMatch(step -> step.detail().equals("was stopped while it waited"));
  }

  @Test
  void aDenialNeedsNothingTyped() {
    World.of(gated(action("wipe", "wipe"))).go().deny(World.HANAKO).hasRan().ended(RunState.DENIED);
  }

  private static DecisionRecord broken(World world, Person person, String reason) {
    DecisionRecord d = world.decision(person, Verdict.APPROVE);
    return Copy.of(d).with("reason", reason).with("breakGlass", true).result();
  }

  static DecisionRecord typed(World world, String text) {
    DecisionRecord d = world.decision(World.HANAKO, Verdict.APPROVE);
    return Copy.of(d).with("confirmation", text).result();
  }
}
