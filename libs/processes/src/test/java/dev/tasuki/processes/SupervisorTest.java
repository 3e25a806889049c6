package dev.tasuki.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class SupervisorTest {
  private Instant now = Instant.EPOCH;
  private boolean launchable = true;
  @AutoClose private final Supervisor supervisor = new Supervisor(() -> now);

  private ChildProcess launch() {
    if (!launchable) {
      throw new RunbookException(RunbookError.TOOL_MISSING, Text.literal("it was removed"));
    }
    return ChildProcess.service("part", new ProcessBuilder("sleep", "600"));
  }

  private ChildProcess worker() {
    return supervisor.process("worker").orElseThrow();
  }

  private static void crash(ChildProcess process) {
    ProcessHandle.of(process.pid()).orElseThrow().destroyForcibly();
    assertThat(Await.until(Duration.ofMinutes(1), () -> !process.alive())).isTrue();
  }

  private List<String> reportedAfter(long seconds) {
    now = now.plusSeconds(seconds);
    return supervisor.restartCrashed().stream()
        .map(failure -> failure.text().in(Locale.ENGLISH))
        .toList();
  }

  @Test
  void aPartThatKeepsCrashingIsRestartedLaterEachTimeAndTheOthersStay() {
    supervisor.start("starter", this::launch);
    supervisor.start("worker", this::launch);
    ChildProcess starter = supervisor.process("starter").orElseThrow();

    for (int delay : List.of(1, 2, 4, 8, 16, 30, 30)) {
      crash(worker());
      assertThat(reportedAfter(0)).singleElement().asString().contains("in " + delay + " s", "137");
      assertThat(reportedAfter(delay - 1L)).isEmpty();
      assertThat(worker().alive()).isFalse();
      assertThat(reportedAfter(1)).isEmpty();
      assertThat(worker().alive()).isTrue();
    }
    crash(worker());
    assertThat(reportedAfter(600)).singleElement().asString().contains("in 1 s");
    assertThat(starter.alive()).isTrue();
  }

  @Test
  void aPartThatCannotBeLaunchedIsReportedAndTriedAgain() {
    supervisor.start("worker", this::launch);
    launchable = false;
    crash(worker());
    assertThat(reportedAfter(0)).hasSize(1);
    assertThat(reportedAfter(1)).singleElement().asString().contains("it was removed");

    launchable = true;
    assertThat(reportedAfter(2)).isEmpty();
    assertThat(worker().alive()).isTrue();
  }

  @Test
  void onlyAnEndThatNobodyAskedForIsACrash() {
    supervisor.start("worker", this::launch);
    worker().kill();
    supervisor.require(launch()).kill();
    supervisor.check();
    assertThat(reportedAfter(60)).isEmpty();

    crash(supervisor.require(launch()));
    assertThatThrownBy(supervisor::check).hasMessageContaining("part has ended");
  }

  @Test
  void nothingStartsOnceItIsClosed() {
    supervisor.start("worker", this::launch);
    supervisor.close();
    supervisor.start("worker", this::launch);

    assertThat(reportedAfter(60)).isEmpty();
    assertThat(worker().alive()).isFalse();
  }
}
