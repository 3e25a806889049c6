package dev.tasuki.runs.breaker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.tasuki.runs.breaker.Breaker.Kind;
import dev.tasuki.runs.breaker.StormBoard.Ruled;
import dev.tasuki.runs.signed.BreakerRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StormBoardTest {
  private static final Instant NOON = Instant.parse("2026-11-28T12:00:00Z");
  private static final StormLimits LIMITS =
      new StormLimits(3, Duration.ofHours(1), 2, Duration.ofMinutes(10));

  private StormBoard board = StormBoard.empty("prod-a");

  private Ruled rule(String runbook, String run, Instant at, String... causes) {
    Ruled ruled =
        board.rule(
            new StormAsk(
                runbook, run, "Ill", true, List.of(causes), "tasuki start " + runbook, LIMITS),
            at);
    board = ruled.board();
    return ruled;
  }

  @Test
  void aReservePassesAStormsBreakerUntilItIsUsedUpAndNeverThatOfALoop() {
    List.of("1", "2", "3", "4").forEach(run -> rule("a", "a" + run, NOON));
    rule("b", "b1", NOON);
    rule("b", "b2", NOON, "b1");
    rule("b", "b3", NOON, "b2");
    List<Boolean> admitted = new ArrayList<>();
    for (String run : List.of("a5", "a6", "b4")) {
      Ruled ruled =
          board.rule(
              new StormAsk(
                  run.substring(0, 1), run, "Ill", true, List.of(), "", LIMITS, List.of(), 1),
              NOON);
      board = ruled.board();
      admitted.add(ruled.admitted());
    }
    assertThat(admitted).containsExactly(true, false, false);
    assertThat(board.breakers()).hasSize(2);
  }

  private static Instant after(int minutes) {
    return NOON.plus(Duration.ofMinutes(minutes));
  }

  private static BreakerRecord order(String runbook, String reason, Instant opened) {
    return new BreakerRecord(
        "prod-a", runbook, opened, new Person("ken", List.of()), reason, "c1", NOON);
  }

  private void refused(BreakerRecord order, RunbookError error) {
    assertThatThrownBy(() -> board.check(order, after(6)))
        .isInstanceOfSatisfying(
            RunbookException.class, e -> assertThat(e.error()).isEqualTo(error));
  }

  private void storm() {
    for (int run = 1; run <= 3; run++) {
      assertThat(rule("a", "r" + run, after(run)).admitted()).isTrue();
    }
    assertThat(rule("a", "r4", after(4)).admitted()).isFalse();
  }

  @Test
  void afterSoManyRunsWithinAnHourTheNextOneIsHeldBackAndPeopleAreToldOnce() {
    storm();
    Breaker breaker = board.breaker("a").orElseThrow();
    assertThat(breaker.kind()).isEqualTo(Kind.STORM);
    assertThat(breaker.error()).isEqualTo(RunbookError.BREAKER_OPEN);
    assertThat(breaker.until()).contains(after(64));
    assertThat(breaker.runs()).containsExactly("r1", "r2", "r3");
    for (int run = 5; run < 60; run++) {
      Ruled ruled = rule("a", "r" + run, after(run));
      assertThat(ruled.admitted()).isFalse();
      assertThat(ruled.tell()).isEmpty();
    }
    assertThat(board.breaker("a").orElseThrow().heldBack()).isEqualTo(56);
    assertThat(board.starts()).hasSize(3);
  }

  @Test
  void whatWasAdmittedIsAdmittedAgainAndCountsOnce() {
    storm();
    assertThat(rule("a", "r2", after(5)).admitted()).isTrue();
    assertThat(board.starts()).hasSize(3);
  }

  @Test
  void anotherRunbookOnTheSameTargetIsCountedForItself() {
    storm();
    assertThat(rule("b", "s1", after(5)).admitted()).isTrue();
  }

  @Test
  void itClosesByItselfAfterTheCooldownAndTheHourCountsOn() {
    storm();
    assertThat(board.at(after(63)).breakers()).hasSize(1);
    assertThat(board.at(after(64)).breakers()).isEmpty();
    assertThat(rule("a", "r5", after(64)).admitted()).isTrue();
  }

  @Test
  void runsThatAreSpreadOverTheHoursAreNoStorm() {
    for (int run = 0; run < 40; run++) {
      assertThat(rule("a", "r" + run, after(run * 25)).admitted()).isTrue();
    }
    assertThat(board.starts()).hasSizeLessThan(7);
  }

  @Test
  void anAlertThatComesBackAfterEachOfTwoRunsIsALoopThatOnlyAPersonCloses() {
    rule("a", "r1", after(0));
    assertThat(rule("a", "r2", after(5), "r1").admitted()).isTrue();
    Ruled third = rule("a", "r3", after(10), "r2");
    assertThat(third.admitted()).isFalse();
    Breaker loop = third.tell().orElseThrow();
    assertThat(loop.kind()).isEqualTo(Kind.LOOP);
    assertThat(loop.error()).isEqualTo(RunbookError.LOOP_BROKEN);
    assertThat(loop.inWords().english()).contains("trigger itself").contains("2 times in a row");
    assertThat(board.at(after(60 * 24 * 30)).breakers()).hasSize(1);
  }

  @Test
  void anAlertThatNoRunCanHaveMadeBreaksTheRow() {
    rule("a", "r1", after(0));
    rule("a", "r2", after(5), "r1");
    assertThat(rule("a", "r3", after(40)).admitted()).isTrue();
    assertThat(rule("a", "r4", after(70), "r3").admitted()).isTrue();
  }

  @Test
  void twoRunbooksThatTriggerEachOtherAreALoopToo() {
    rule("a", "a1", after(0));
    rule("b", "b1", after(5), "a1");
    assertThat(rule("a", "a2", after(10), "b1").admitted()).isTrue();
    assertThat(rule("b", "b2", after(15), "a2").admitted()).isTrue();
    Ruled again = rule("a", "a3", after(20), "b2");
    assertThat(again.admitted()).isFalse();
    assertThat(again.tell().orElseThrow().kind()).isEqualTo(Kind.LOOP);
  }

  /** Alert and node of three starts in a row, each of which the ones before it may have caused. */
  @ParameterizedTest
  @CsvSource({
    "the same alert of one node, a n1, a n1, a n1, false",
    "other alerts of one node, a n1, b n1, c n1, false",
    "one alert that names other nodes, a n1, a n2, a n3, false",
    "other alerts of other nodes, a n1, b n2, c n3, true",
    "one node twice and then another, a n1, b n1, c n2, true",
    "one node again after another, a n1, b n2, c n1, true"
  })
  void aLoopIsTheSameThingUnhealthyAgain(
      String what, String first, String second, String third, boolean admitted) {
    ruleOf("r1", first, after(0));
    assertThat(ruleOf("r2", second, after(5), "r1").admitted()).isTrue();
    assertThat(ruleOf("r3", third, after(10), "r1", "r2").admitted()).as(what).isEqualTo(admitted);
  }

  private Ruled ruleOf(String run, String alertAndNode, Instant at, String... causes) {
    List<String> things = List.of(alertAndNode.split(" ", -1));
    Ruled ruled =
        board.rule(
            new StormAsk(
                "a", run, "Ill", true, List.of(causes), "tasuki start a", LIMITS, things, 0),
            at);
    board = ruled.board();
    return ruled;
  }

  @Test
  void peopleAreRemindedOfALoopThatStillHoldsAlertsBack() {
    rule("a", "r1", after(0));
    rule("a", "r2", after(5), "r1");
    rule("a", "r3", after(10), "r2");
    assertThat(rule("a", "r3", after(69)).tell()).isEmpty();
    assertThat(rule("a", "r3", after(70)).tell()).isPresent();
    assertThat(rule("a", "r3", after(71)).tell()).isEmpty();
  }

  @Test
  void aPersonClosesItWithAReasonAndItIsCountedAnew() {
    storm();
    refused(order("b", "mended", after(4)), RunbookError.SWITCH_REFUSED);
    refused(order("a", " ", after(4)), RunbookError.REASON_MISSING);
    refused(order("a", "mended", after(3)), RunbookError.SWITCH_REFUSED);
    board.check(order("a", "mended", after(4)), after(6));
    board = board.closed("a");
    assertThat(board.isEmpty()).isTrue();
    assertThat(rule("a", "r4", after(6)).admitted()).isTrue();
  }

  @Test
  void closingForgetsTheRowOfThatRunbookInOthersToo() {
    rule("a", "a1", after(0));
    rule("b", "b1", after(5), "a1");
    rule("a", "a2", after(10), "b1");
    rule("b", "b2", after(15), "a2");
    rule("a", "a3", after(20), "b2");
    board = board.closed("a");
    assertThat(rule("a", "a4", after(25), "b2").admitted()).isTrue();
  }

  @Test
  void itSaysWhenItIsOverByItself() {
    assertThat(board.next()).isEmpty();
    rule("a", "r1", after(0));
    assertThat(board.next()).contains(after(60 * 24));
    assertThat(board.at(after(60 * 24)).isEmpty()).isTrue();
    storm();
    assertThat(board.next()).contains(after(64));
  }

  @Test
  void theLimitOfAllRunbooksOnATargetIsNamedAsSuch() {
    IntStream.range(0, StormBoard.MOST).forEach(run -> rule("a" + run, "r" + run, NOON));

    assertThat(rule("other", "last", NOON).admitted()).isFalse();
    assertThat(board.breakers())
        .extracting(Breaker::cause, Breaker::count)
        .containsExactly(tuple("target", StormBoard.MOST));
  }
}
