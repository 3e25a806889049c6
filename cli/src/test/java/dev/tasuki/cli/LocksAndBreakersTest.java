package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.api.CloseRequest;
import dev.tasuki.protocol.api.LockSummary;
import dev.tasuki.protocol.api.TakeRequest;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What keeps runs from starting or going on, and how a person ends it. */
class LocksAndBreakersTest {
  @AutoClose private final RecordingStarter starter = new RecordingStarter();

  @Test
  void locksSaysWhoHasEachWhatThatRunWaitsForAndWhoWaitsInOrder() {
    LockSummary.Standing holder =
        new LockSummary.Standing(
            ShownRun.ID, "node-replace", ShownRun.START, Text.of("now.runs", "Drain n1"));
    LockSummary.Standing next =
        new LockSummary.Standing("x:prod-a:1", "x", ShownRun.START, Text.EMPTY);
    LockSummary.Standing last =
        new LockSummary.Standing("x:prod-a:2", "x", ShownRun.START, Text.EMPTY);
    starter.answer(
        "GET /api/v1/locks",
        200,
        List.of(
            new LockSummary(
                "prod-a/nodes",
                Optional.of(holder),
                List.of(),
                List.of(next, last),
                Optional.empty())));
    CommandRun run = starter.run("locks");
    assertThat(run.code).isZero();
    assertThat(run.out.lines().toList())
        .hasSize(4)
        .satisfies(lines -> {
          assertThat(lines.get(1))
              .contains("prod-a/nodes", "holder", ShownRun.ID, "runs: Drain n1");
          assertThat(lines.get(2)).contains("waiting, 1", "x:prod-a:1");
          assertThat(lines.get(3)).contains("waiting, 2", "x:prod-a:2");
        });
  }

  @Test
  void aListOfLocksThatIsCutSaysHowManyFollowAndHowToSeeThem() {
    starter.answer(
        "GET /api/v1/locks?page=2",
        List.of(
            new LockSummary(
                "prod-a/nodes",
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.of(ShownRun.START))),
        Map.of("Tasuki-Left-Out", "13", "Tasuki-Next-Page", "3"));
    CommandRun run = starter.run("locks", "--page", "2");
    assertThat(run.out).contains("prod-a/nodes");
    assertThat(run.err).contains("13 more", "--page 3");
  }

  @Test
  void locksTakeSendsKeyAndReason() {
    starter.answer("POST /api/v1/locks/take", 200, new Answer(true, Text.literal("Taken.")));
    CommandRun run = starter.run("locks", "take", "prod-a/nodes", "--reason", "urgent");
    assertThat(run.code).isZero();
    assertThat(run.out).contains("Taken.");
    TakeRequest sent = starter.sent(TakeRequest.class);
    assertThat(sent.key()).isEqualTo("prod-a/nodes");
    assertThat(sent.reason()).isEqualTo("urgent");
  }

  @Test
  void breakersSaysWhatAlertsMayNotStartWhyAndHowItIsClosed() {
    starter.answer(
        "GET /api/v1/breakers",
        200,
        List.of(
            breaker(Breaker.Kind.STORM, Optional.of(ShownRun.START.plusSeconds(3_600))),
            breaker(Breaker.Kind.LOOP, Optional.empty())));
    CommandRun run = starter.run("breakers");
    assertThat(run.code).isZero();
    assertThat(run.out.lines().toList())
        .hasSize(3)
        .satisfies(lines -> {
          assertThat(lines.get(1))
              .contains("node-replace", "prod-a", "started 3 times within an hour", "197")
              .contains("./tasuki breakers close node-replace --target prod-a --reason TEXT");
          assertThat(lines.get(2)).contains("triggers itself, 3 times", "closed manually");
        });
  }

  private static Breaker breaker(Breaker.Kind kind, Optional<Instant> until) {
    return new Breaker(
        "prod-a",
        "node-replace",
        kind,
        ShownRun.START,
        until,
        3,
        List.of(ShownRun.ID),
        "KubeNodeNotReady",
        "/runbook start node-replace",
        197,
        ShownRun.START,
        Duration.ofHours(1));
  }

  @Test
  void breakersCloseSendsRunbookTargetAndReason() {
    starter.answer(
        "POST /api/v1/breakers/close",
        200,
        new Answer(true, Text.literal("Alerts start it again.")));
    CommandRun run =
        starter.run(
            "breakers", "close", "node-replace", "--target", "prod-a", "--reason", "mended");
    assertThat(run.code).isZero();
    assertThat(run.out).contains("Alerts start it again.");
    CloseRequest sent = starter.sent(CloseRequest.class);
    assertThat(sent.runbook()).isEqualTo("node-replace");
    assertThat(sent.target()).isEqualTo("prod-a");
    assertThat(sent.reason()).isEqualTo("mended");
  }
}
