package dev.tasuki.starter.run.listing;

import static dev.tasuki.workflows.run.memo.Waiting.What.HOLD;
import static dev.tasuki.workflows.run.memo.Waiting.What.MESSAGE;
import static dev.tasuki.workflows.run.memo.Waiting.What.QUESTION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.start.Target;
import dev.tasuki.workflows.run.memo.Waiting;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class OverviewsTest {
  private static final Instant NINE = Instant.parse("2026-11-22T09:00:00Z");

  private static Optional<Target> place(String name) {
    return name.equals("prod-a")
        ? Optional.of(new Target(name, "cluster", "prod", "eu-west-1", "production", "@sre"))
        : Optional.empty();
  }

  private static WaitingRun run(String runbook, String target, Waiting... waiting) {
    return new WaitingRun(runbook, target, false, NINE, Optional.of(List.of(waiting)));
  }

  private static Waiting waiting(Waiting.What what, int minutes, String... who) {
    return new Waiting(what, List.of(who), 1, NINE.plusSeconds(60L * minutes));
  }

  private static List<Overview.Open> open(WaitingRun... runs) {
    return Overviews.open(List.of(runs), OverviewsTest::place);
  }

  @Test
  void questionsAreOfTheirGroupsAndHoldsOfTheTargetsOwner() {
    assertThat(
            open(
                run("node-replace", "prod-a", waiting(QUESTION, 5, "@chiefs", "@sre")),
                run("node-replace", "prod-a", waiting(HOLD, 7), waiting(MESSAGE, 8)),
                run("node-replace", "prod-a", waiting(HOLD, 3)),
                run("restart", "gone", waiting(HOLD, 9))))
        .containsExactly(
            new Overview.Open(HOLD, "node-replace", "@sre", 2, NINE.plusSeconds(180)),
            new Overview.Open(QUESTION, "node-replace", "@chiefs @sre", 1, NINE.plusSeconds(300)),
            new Overview.Open(MESSAGE, "node-replace", "@sre", 1, NINE.plusSeconds(480)),
            new Overview.Open(HOLD, "restart", "nobody", 1, NINE.plusSeconds(540)));
  }

  @Test
  void aRunOfAnEarlierReleaseMayAskForAsLongAsItIsOpen() {
    assertThat(
            open(
                new WaitingRun("node-replace", "prod-a", false, NINE, Optional.empty()),
                new WaitingRun("restart", "prod-a", true, NINE.plusSeconds(1), Optional.empty())))
        .containsExactly(
            new Overview.Open(QUESTION, "node-replace", "@sre", 1, NINE),
            new Overview.Open(HOLD, "restart", "@sre", 1, NINE.plusSeconds(1)));
  }

  @Test
  void manyRunbooksAtOnceAreNoMoreSeriesThanAHundredAndTheRest() {
    WaitingRun[] runs =
        IntStream.range(0, 150)
            .mapToObj(i -> run("runbook-" + i, "prod-a", waiting(HOLD, i)))
            .toArray(WaitingRun[]::new);
    List<Overview.Open> open = open(runs);
    assertThat(open).hasSize(101);
    assertThat(open.getLast())
        .isEqualTo(new Overview.Open(HOLD, "other", "other", 50, NINE.plusSeconds(6_000)));
  }
}
