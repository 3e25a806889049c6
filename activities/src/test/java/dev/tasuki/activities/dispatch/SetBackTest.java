package dev.tasuki.activities.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runs.pause.Failover;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SetBackTest {
  private static final Instant BEGAN = Instant.parse("2026-11-22T09:00:00Z");
  private static final Optional<Long> NO_FAILOVER = Optional.empty();

  private static ActionCall call(String... cleared) {
    return Calls.from(
        Calls.of("node", "n1"), new Lineage(Optional.of("run-1"), BEGAN), List.of(cleared));
  }

  private static ResetCheck never() {
    return new ResetCheck(Optional.empty());
  }

  private static ResetCheck restoredAt(Instant at) {
    return new ResetCheck(Optional.of(at));
  }

  @Test
  void aRunThatStillHasTheIdItBeganWithMayAct() {
    assertThat(never().openFor(call(), "run-1", NO_FAILOVER)).isEmpty();
    assertThat(restoredAt(BEGAN).openFor(call(), "run-1", NO_FAILOVER)).isEmpty();
  }

  @Test
  void aRunWithAnotherIdMayActOnlyOnceThisVeryResetIsLookedAfter() {
    String reset = never().openFor(call(), "run-2", NO_FAILOVER).orElseThrow();
    assertThat(never().openFor(call(reset), "run-2", NO_FAILOVER)).isEmpty();
    assertThat(never().openFor(call(reset), "run-3", NO_FAILOVER)).isPresent();
  }

  @Test
  void whatWasSaidOfAResetCountsInTheExecutionsThatFollow() {
    String reset = never().openFor(call(), "run-2", NO_FAILOVER).orElseThrow();
    Lineage after = new Lineage(Optional.of("run-1"), BEGAN, List.of(), Optional.of("run-2"));
    ActionCall silent = Calls.from(Calls.of("node", "n1"), after, List.of());
    assertThat(never().openFor(silent, "run-7", NO_FAILOVER)).contains(reset);
    ActionCall looked = Calls.from(Calls.of("node", "n1"), after, List.of(reset));
    assertThat(never().openFor(looked, "run-7", NO_FAILOVER)).isEmpty();
  }

  @Test
  void runsOlderThanARestoredDatabaseAreLookedAfterToo() {
    ResetCheck restored = restoredAt(BEGAN.plusSeconds(1));
    String word = restored.openFor(call(), "run-1", NO_FAILOVER).orElseThrow();
    assertThat(word).isEqualTo("restored at 2026-11-22T09:00:01Z");
    assertThat(restored.openFor(call(word), "run-1", NO_FAILOVER)).isEmpty();
    assertThat(restoredAt(BEGAN.plusSeconds(2)).openFor(call(word), "run-1", NO_FAILOVER))
        .isPresent();
  }

  @Test
  void aResetAndARestoredDatabaseAreOneQuestion() {
    ResetCheck restored = restoredAt(BEGAN.plusSeconds(1));
    String word = restored.openFor(call(), "run-2", NO_FAILOVER).orElseThrow();
    assertThat(restored.openFor(call(word), "run-2", NO_FAILOVER)).isEmpty();
    assertThat(
            restored.openFor(
                call(never().openFor(call(), "run-2", NO_FAILOVER).orElseThrow()),
                "run-2",
                NO_FAILOVER))
        .isPresent();
  }

  @Test
  void eachFailoverIsAResetOfItsOwn() {
    String word = never().openFor(call(), "run-2", Optional.of(2L)).orElseThrow();

    assertThat(Failover.versionIn(word)).contains(2L);
    assertThat(never().openFor(call(word), "run-2", Optional.of(2L))).isEmpty();
    assertThat(never().openFor(call(word), "run-2", Optional.of(11L))).isPresent();
    assertThat(never().openFor(call(), "run-2", NO_FAILOVER).flatMap(Failover::versionIn))
        .isEmpty();
  }
}
