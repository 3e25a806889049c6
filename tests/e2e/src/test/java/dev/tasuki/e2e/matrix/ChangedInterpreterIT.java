package dev.tasuki.e2e.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Moment;
import io.temporal.api.enums.v1.EventType;
import io.temporal.common.converter.DataConverter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs that stand still while everything is stopped, and started again with another interpreter:
 * one waits at a gate, one is held, one sleeps. {@code docs/develop/changing-workflows.md}.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ChangedInterpreterIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Duration SLEEP = Duration.ofSeconds(20);

  @AutoClose private static Rig rig;

  private final String parked = runName("asks-before");
  private final String held = runName("held-before");
  private final String sleeping = runName("sleeps-before");
  private final List<String> all = List.of(parked, held, sleeping);

  @TempDir Path folder;

  @BeforeAll
  static void start() {
    rig = new Rig();
  }

  private static String runName(String prefix) {
    return rig.name(prefix);
  }

  @Test
  void whatIsParkedGoesOnByTheRulesThatItBeganWithAndWhatIsNewHasTheNewOnes() {
    Path next = ChangedBuild.BEHIND_THE_VERSION.compile(TestingTasuki.home(), folder);
    standStill();
    restartEverything(() -> rig.startWorkerOfBuild("b", next));

    Together.each(all, this::assertEndsByTheOldRules);
    String fresh = rig.start("begins-after", ParkedRunbook.asking("Write it anew?"));
    RunView end = rig.person(fresh).attend();
    assertThat(end.state()).as("%s", end).isEqualTo(RunState.DONE);
    assertThat(end.progress().now()).contains(ChangedBuild.NEW_MESSAGE);
    assertThat(timersOfTheNewRules(fresh)).isEqualTo(1);
  }

  /** It comes first, because it leaves a worker of the old build, which the other test needs. */
  @Test
  @Order(1)
  void aChangeThatIsNotBehindTheVersionDoesNothingAndTheOldBuildGoesOn() {
    Path wrong = ChangedBuild.FOR_EVERYBODY.compile(TestingTasuki.home(), folder);
    standStill();
    long asked = all.stream().mapToLong(rig.ledger::asked).sum();
    restartEverything(() -> rig.startWorkerOfBuild("b", wrong));

    // The one that sleeps wakes by itself; the others are looked at.
    boolean refused =
        Await.until(
            PATIENCE,
            () -> {
              boolean nobody = rig.person(parked).look().isEmpty();
              return nobody && brokenReplay(rig.worker("b").log());
            });
    assertThat(refused).as("the replay breaks: %s", rig.chronicle().events(sleeping)).isTrue();
    assertThat(all.stream().mapToLong(rig.ledger::asked).sum())
        .as("changes while nobody agrees with the histories")
        .isEqualTo(asked);

    restartEverything(() -> rig.startWorker("a", rig.temporalPort()));
    Together.each(all, this::assertEndsByTheOldRules);
  }

  /**
   * The history keeps only a task's first attempt, which may time out on a worker that is starting.
   */
  private boolean brokenReplay(Path log) {
    try {
      return Pattern.compile("WorkflowId=" + sleeping + ",.*\\R.*NonDeterministicException")
          .matcher(Files.readString(log, StandardCharsets.ISO_8859_1))
          .find();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void standStill() {
    rig.ensureWorker("a");
    var _ = rig.start(parked, ParkedRunbook.asking("Write it?"));
    rig.person(parked).awaitApprovalRequest();

    var _ = rig.start(held, ParkedRunbook.unknowable());
    Barrier change = rig.ledger.hold(new Entry(held, "ask"), Ask.What.CHANGE, Moment.AFTER_EFFECT);
    rig.person(held).approve();
    change.awaitReached(PATIENCE);
    change.drop();
    rig.person(held).await("is held", view -> !view.open().held().isEmpty());

    var _ = rig.start(sleeping, ParkedRunbook.sleeping(SLEEP));
    rig.person(sleeping)
        .await(
            "sleeps",
            view ->
                view.steps().stream()
                    .anyMatch(
                        step -> step.path().equals("sleep") && step.state() == StepState.WAITING));
  }

  private static void restartEverything(Runnable worker) {
    rig.killWorkers();
    rig.killServer();
    rig.startServer();
    worker.run();
  }

  private void assertEndsByTheOldRules(String run) {
    RunView end = rig.person(run).attend();
    assertThat(end.state()).as("%s: %s", run, end).isEqualTo(RunState.DONE);
    assertThat(end.progress().now()).as(run).endsWith(ChangedBuild.OLD_MESSAGE);
    assertThat(timersOfTheNewRules(run)).as(run).isZero();
    LedgerAction first = run.equals(held) ? LedgerAction.ASK : LedgerAction.SAFE;
    assertThat(rig.ledger.effects(new Entry(run, first.word())))
        .as("effects of %s", run)
        .isEqualTo(1);
  }

  private static long timersOfTheNewRules(String run) {
    DataConverter data = rig.clientOptions().getDataConverter();
    return rig.chronicle().events(run).stream()
        .filter(event -> event.getEventType() == EventType.EVENT_TYPE_TIMER_STARTED)
        .filter(event -> event.getUserMetadata().hasSummary())
        .map(event -> event.getUserMetadata().getSummary())
        .map(summary -> data.fromPayload(summary, String.class, String.class))
        .filter(summary -> summary.contains(ChangedBuild.TIMER))
        .count();
  }
}
