package dev.tasuki.e2e.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.processes.Await;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Pairs of runs that want one lock each: the first one has it, the second one waits, and the worker
 * dies. Both change twice under the lock, so that a second holder would show between them.
 */
final class Handover {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final int PAIRS = 12;

  /** The worker may be killed a moment too early or too late; this often surely not. */
  private static final int ROUNDS = 6;

  private static final String SECOND = "second";

  private final Rig rig;
  private final LedgerAction kind;

  Handover(Rig rig, LedgerAction kind) {
    this.rig = rig;
    this.kind = kind;
  }

  /** Two runs and their lock. */
  private record Pair(String key, String first, String second, Barrier barrier) {}

  private Pair pair(String entry, Ask.What what, Moment moment) {
    String name = rig.name("lock-" + kind.word());
    PinnedRunbook runbook = MatrixRunbook.locked(kind, name, MatrixRunbook.write(SECOND, kind));
    String first = name + "-1";
    String second = name + "-2";
    Barrier barrier = rig.ledger.hold(new Entry(first, entry), what, moment);
    var _ = rig.start(first, runbook);
    barrier.awaitReached(PATIENCE);
    var _ = rig.start(second, runbook);
    String key = "none/" + name;
    boolean waits = Await.until(PATIENCE, () -> rig.lock(key).queue().size() == 1);
    assertThat(waits).as("%s waits for %s", second, key).isTrue();
    return new Pair(key, first, second, barrier);
  }

  /** Holds a lock's holder at each moment of its first change, and of its last. */
  Holders lineUp() {
    Holders holders = new Holders();
    for (String entry : List.of(kind.word(), SECOND)) {
      holders.held.add(pair(entry, Ask.What.READ, Moment.BEFORE_EFFECT));
      holders.held.add(pair(entry, Ask.What.CONFIRM, Moment.BEFORE_EFFECT));
      holders.happened.add(holders.beforeChange(entry, Moment.AFTER_EFFECT));
      holders.onItsWay.add(holders.beforeChange(entry, Moment.BEFORE_EFFECT));
    }
    return holders;
  }

  /** The pairs that wait for the kill. */
  final class Holders {
    private final List<Pair> held = new ArrayList<>();
    private final List<Pair> reading = new ArrayList<>();
    private final List<Barrier> happened = new ArrayList<>();
    private final List<Barrier> onItsWay = new ArrayList<>();

    /**
     * A change that is held longer than its action declares is rightly taken for lost and sent
     * again. So its run waits in the read before it until all is ready.
     */
    private Barrier beforeChange(String entry, Moment moment) {
      Pair pair = pair(entry, Ask.What.READ, Moment.BEFORE_EFFECT);
      reading.add(pair);
      return rig.ledger.hold(new Entry(pair.first(), entry), Ask.What.CHANGE, moment);
    }

    void killWorker() {
      reading.forEach(pair -> pair.barrier().release());
      happened.forEach(change -> change.awaitReached(PATIENCE));
      onItsWay.forEach(change -> change.awaitReached(PATIENCE));
      rig.killWorker("a");
      held.forEach(pair -> pair.barrier().drop());
      happened.forEach(Barrier::drop);
      onItsWay.forEach(Barrier::release);
    }

    void assertHandedOver() {
      Together.each(
          Stream.concat(held.stream(), reading.stream()).toList(),
          Handover.this::assertOneAfterTheOther);
    }
  }

  /** The first one has given it back, and the lock has not heard of it. */
  void betweenReleaseAndGrant() {
    long caught = 0;
    for (int round = 0; round < ROUNDS && caught == 0; round++) {
      List<Pair> pairs =
          IntStream.range(0, PAIRS)
              .mapToObj(_ -> pair(SECOND, Ask.What.CONFIRM, Moment.BEFORE_EFFECT))
              .toList();
      pairs.forEach(pair -> pair.barrier().release());
      boolean handed =
          Await.until(
              PATIENCE,
              () -> pairs.stream().anyMatch(pair -> rig.chronicle().releasing(pair.key())));
      rig.killWorker("a");
      assertThat(handed).as("a lock was given back").isTrue();
      caught = pairs.stream().filter(pair -> rig.chronicle().releasing(pair.key())).count();
      rig.startWorker("a", rig.temporalPort());
      Together.each(pairs, this::assertOneAfterTheOther);
    }
    assertThat(caught).as("locks that were between release and grant").isPositive();
  }

  private void assertOneAfterTheOther(Pair pair) {
    for (String run : List.of(pair.first(), pair.second())) {
      assertThat(rig.person(run).attend().state()).as("end of %s", run).isEqualTo(RunState.DONE);
      assertThat(rig.ledger.effects(run))
          .as("effects of %s", run)
          .containsExactly(new Entry(run, kind.word()), new Entry(run, SECOND));
    }
    List<String> turns =
        rig.ledger.turns().stream().filter(List.of(pair.first(), pair.second())::contains).toList();
    assertThat(turns)
        .as("who asked the ledger under %s", pair.key())
        .contains(pair.first(), pair.second());
    assertThat(turns).as("no two have %s at once", pair.key()).isSorted();
  }
}
