package dev.tasuki.starter.console.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.api.RunSummary;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RunbookActivityTest {
  private static RunSummary run(String mode, String state, int seconds) {
    return new RunSummary(
        "id",
        "disks",
        "none",
        state,
        mode,
        "aiko",
        Instant.EPOCH,
        Optional.of(Instant.ofEpochSecond(seconds)).filter(_ -> !state.equals("running")),
        "",
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void eachModeHasTheFiguresOfItsOwnEndedRuns() {
    List<RunbookActivity.Figures> figures =
        RunbookActivity.Figures.of(
            List.of(
                run("dry-run", "done", 1),
                run("execute", "running", 0),
                run("execute", "failed", 100),
                run("execute", "done", 20),
                run("execute", "failed", 10),
                run("execute", "failed", 40)));

    assertThat(figures)
        .extracting(RunbookActivity.Figures::mode)
        .containsExactly("execute", "dry-run");
    assertThat(figures.getFirst().states())
        .containsExactly(Map.entry("failed", 3L), Map.entry("done", 1L));
    assertThat(figures.getFirst().median()).hasSeconds(30);
    assertThat(figures.getFirst().longest()).hasSeconds(100);
  }
}
