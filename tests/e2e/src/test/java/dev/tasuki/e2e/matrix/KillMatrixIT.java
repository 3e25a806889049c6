package dev.tasuki.e2e.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * A change of each repeat class, in every construct around it, interrupted at every moment. By
 * default a sample; {@code .ci/long kills} runs everything.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(LongSuite.KILLS)
final class KillMatrixIT {
  static final boolean ALL = LongSuite.isRunning();

  private static final List<LedgerAction> KINDS = List.of(LedgerAction.values());
  private static final List<At> MOMENTS = List.of(At.values());

  /** At these a worker that lost Temporal goes on. */
  private static final List<At> CUT_OFF =
      List.of(At.BEFORE_CALL, At.ON_ITS_WAY, At.AFTER_EFFECT, At.BEFORE_REPORT);

  @AutoClose private static Rig rig;
  private static Round round;

  @BeforeAll
  static void start() {
    rig = new Rig();
    round = new Round(rig);
  }

  @Test
  void aKilledWorkerInEveryConstruct() {
    rig.ensureWorker("a");
    List<Round.Hit> hits =
        new ArrayList<>(
            Round.all(
                Construct.PLAIN,
                KINDS,
                ALL ? MOMENTS : List.of(At.ON_ITS_WAY, At.AFTER_EFFECT, At.SETTLING, At.PROBING)));
    if (ALL) {
      hits.addAll(Round.inTurn(Construct.more(), MOMENTS));
      hits.addAll(Round.all(Construct.UNDO, KINDS, At.OF_ATTEMPT));
    } else {
      hits.addAll(Round.inTurn(Construct.more(), List.of(At.ON_ITS_WAY, At.AT_TASK, At.HELD)));
    }
    Round.parts(hits).forEach(round::killWorker);
  }

  @Test
  void aKilledTemporalServer() {
    rig.ensureWorker("a");
    round.killServer(
        Round.all(
            Construct.PLAIN,
            ALL ? KINDS : List.of(LedgerAction.PROBE, LedgerAction.ASK),
            ALL ? MOMENTS : List.of(At.DURING_CALL, At.AFTER_EFFECT)));
    if (ALL) {
      Round.parts(Round.inTurn(Construct.more(), MOMENTS)).forEach(round::killServer);
    }
  }

  /** It comes first, because it has no use for a worker that another test leaves. */
  @Test
  @Order(1)
  void aWorkerThatIsCutOffFromTemporalButNotFromItsTarget() {
    round.cutOff(
        Round.all(
            Construct.PLAIN,
            ALL ? KINDS : List.of(LedgerAction.PROBE, LedgerAction.ASK),
            ALL ? CUT_OFF : List.of(At.BEFORE_CALL, At.ON_ITS_WAY)));
    if (ALL) {
      Round.parts(Round.inTurn(Construct.more(), CUT_OFF)).forEach(round::cutOff);
    }
  }

  /** One run has a change on its way, one is about to repeat a change, and one begins. */
  @Test
  void aJournalThatIsAwayHoldsRunsAndLosesNothingThoughTheWorkerDies() throws IOException {
    rig.ensureWorker("a");
    Standing answered =
        round
            .standing(
                Round.all(Construct.PLAIN, List.of(LedgerAction.TOKEN), List.of(At.BEFORE_REPORT)))
            .getFirst();
    Standing repeating =
        round
            .standing(
                Round.all(
                    Construct.PLAIN,
                    List.of(LedgerAction.SAFE),
                    List.of(At.SETTLING_WITHOUT_EFFECT)))
            .getFirst();
    rig.journal.takeAway();
    Standing starting;
    try {
      answered.goOn();
      starting = Standing.start(rig, Construct.PLAIN.plan(LedgerAction.SAFE), At.AT_GATE);
      var _ =
          repeating
              .person()
              .await("waits for the journal", view -> Json.write(view).contains("TSK520"));
      assertThat(rig.ledger.effects(repeating.plan().entry(repeating.run()))).isZero();
      rig.killWorker("a");
      rig.startWorker("a", rig.temporalPort());
    } finally {
      rig.journal.bringBack();
    }
    Together.each(List.of(answered, repeating, starting), Standing::assertEverythingHappenedOnce);
  }

  @Test
  @OnlyInLongSuite
  void aLockThatIsHandedOver() {
    rig.ensureWorker("a");
    for (LedgerAction kind : KINDS) {
      round.killWorker(List.of(), new Handover(rig, kind));
    }
    new Handover(rig, LedgerAction.TOKEN).betweenReleaseAndGrant();
  }

  /** Together, since after a reset each waits for most of a minute. */
  @Test
  void aResetToEveryWorkflowTaskToAnOldApprovalAndWhileAChangeIsOnItsWay() {
    rig.ensureWorker("a");
    List<Standing> onItsWay = resetWhileAChangeIsOnItsWay(Construct.PLAIN);
    Together.each(
        List.<Runnable>of(
            this::resetToEveryTask,
            this::resetToTheApproval,
            () -> Together.each(onItsWay, Standing::assertEverythingHappenedOnce)),
        Runnable::run);
  }

  private void resetToEveryTask() {
    List<Setback> all = new ArrayList<>();
    for (Construct construct : Construct.repeatable()) {
      if (ALL) {
        all.addAll(round.everyTask(construct));
      } else {
        IntStream.of(construct == Construct.PLAIN ? new int[] {0, 4, 9, 14} : new int[] {11})
            .forEach(task ->
                all.add(new Setback(rig, construct.plan(KINDS.get(task % KINDS.size())), task)));
      }
    }
    round.setBack(all);
  }

  /** Server 1.32.0 hands the old decision to the new run, whose gate it fits: it passes. */
  private void resetToTheApproval() {
    String run = rig.start(Construct.PLAIN.plan(LedgerAction.ASK));
    rig.person(run).attend();
    rig.chronicle()
        .reset(run, "--event-id", Long.toString(rig.chronicle().taskOfTheFirstDecision(run)));
    Responder person = rig.person(run);
    RunView asking = person.await("is held", view -> !view.open().held().isEmpty());
    assertThat(asking.open().held()).extracting(HeldStep::path).containsExactly("ask");
    assertThat(asking.open().approvals()).isEmpty();
    RunView end = person.attend();
    assertThat(person.approvals()).as("asked anew: %s", end).isEqualTo(1);
    assertThat(rig.ledger.effects(new Entry(run, "ask"))).isEqualTo(1);
  }

  @Test
  @OnlyInLongSuite
  void aChildThatIsResetWhileAChangeOfItIsOnItsWay() {
    rig.ensureWorker("a");
    Together.each(
        resetWhileAChangeIsOnItsWay(Construct.CHILD), Standing::assertEverythingHappenedOnce);
  }

  private static List<Standing> resetWhileAChangeIsOnItsWay(Construct construct) {
    List<Standing> all = round.standing(Round.all(construct, KINDS, List.of(At.ON_ITS_WAY)));
    Together.each(
        all,
        one -> rig.chronicle().reset(one.plan().runOf(one.run()), "--type", "FirstWorkflowTask"));
    all.forEach(Standing::goOn);
    return all;
  }
}
