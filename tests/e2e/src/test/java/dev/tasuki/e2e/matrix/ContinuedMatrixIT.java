package dev.tasuki.e2e.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The matrix on a server to which every history is long: each run goes on in a new execution every
 * few steps, and so does each lock.
 */
@Tag(LongSuite.KILLS)
final class ContinuedMatrixIT {
  private static final boolean ALL = KillMatrixIT.ALL;

  /** Events; a change under a gate takes about twelve. */
  private static final int LONG = 16;

  private static final List<At> MOMENTS = List.of(At.values());

  @AutoClose private static Rig rig;
  private static Round round;

  @BeforeAll
  static void start() {
    rig = new Rig(LONG);
    round = new Round(rig);
    rig.startWorker("a", rig.temporalPort());
  }

  @Test
  void aRunThatNothingInterruptsGoesOnInSeveralExecutions() {
    Together.each(
        ALL
            ? List.of(Construct.values())
            : List.of(
                Construct.FINALLY_IN_UNDO,
                Construct.HELD_RETRY,
                Construct.PARALLEL,
                Construct.TASK,
                Construct.ANEW),
        construct -> {
          Plan plan = construct.plan(LedgerAction.PROBE);
          String run = rig.start(plan);
          People people = rig.people(run, plan);
          if (construct.aborted()) {
            rig.person(plan.runOf(run)).awaitApprovalRequest();
            people.root().abort();
          }
          new Ending(rig.ledger, plan, run, people.attend()).assertAsPromised("uninterrupted");
          // One that is aborted at once, or that waits for another run, has no time for it.
          long executions =
              plan.runs(run).stream()
                  .mapToInt(each -> rig.chronicle().executions(each).size())
                  .sum();
          assertThat(executions)
              .as("executions of %s", run)
              .isGreaterThan(construct.aborted() ? 0 : plan.runs(run).size());
        });
  }

  @Test
  void aKilledWorkerAndALockThatIsHandedOver() {
    List<Round.Hit> hits =
        ALL
            ? Round.inTurn(List.of(Construct.values()), MOMENTS)
            : Round.inTurn(
                List.of(Construct.PLAIN, Construct.UNDO, Construct.CHILD, Construct.LOOP_UNDO),
                List.of(At.ON_ITS_WAY, At.BEFORE_REPORT, At.AT_GATE));
    List<List<Round.Hit>> parts = Round.parts(hits);
    parts.subList(0, parts.size() - 1).forEach(round::killWorker);
    round.killWorker(parts.getLast(), new Handover(rig, LedgerAction.PROBE));
  }

  /** A child that its parent has stopped must keep its undo when it goes on as new. */
  @Test
  void aCancelledChildUnwindsThoughItsHistoryIsLong() {
    round.killServer(
        Round.all(Construct.CHILD_ABORT, List.of(LedgerAction.TOKEN), List.of(At.AFTER_EFFECT)));
  }

  @Test
  @OnlyInLongSuite
  void aKilledTemporalServer() {
    Round.parts(Round.inTurn(List.of(Construct.values()), MOMENTS)).forEach(round::killServer);
  }

  @Test
  @OnlyInLongSuite
  void aResetToEveryWorkflowTaskOfEveryExecution() {
    List<Setback> all = new ArrayList<>();
    Construct.repeatable().forEach(construct -> all.addAll(round.everyTask(construct)));
    round.setBack(all);
  }
}
