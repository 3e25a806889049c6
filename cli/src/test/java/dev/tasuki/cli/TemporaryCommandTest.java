package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.api.TemporaryMeasure;
import dev.tasuki.values.message.Text;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The list of what is still paused, pinned or bypassed. */
class TemporaryCommandTest {
  @AutoClose private final RecordingStarter starter = new RecordingStarter();

  @Test
  void eachMeasureIsOneLineWithItsOwnerAndWhatItsRunWaitsFor() {
    starter.answer(
        "GET /api/v1/temporary",
        200,
        List.of(
            new TemporaryMeasure(
                "Auto-sync of shop\nis paused",
                "prod-a",
                ShownRun.START,
                "@platform-sre",
                "hanako",
                ShownRun.ID,
                "resume",
                "waiting",
                Text.of("now.runs", "Wait for the pull request"))));
    CommandRun run = starter.run("temporary");
    assertThat(run.code).isZero();
    assertThat(run.out.lines().toList())
        .hasSize(2)
        .last()
        .asString()
        .contains(
            "Auto-sync of shop is paused",
            "prod-a",
            "@platform-sre",
            ShownRun.ID,
            "runs: Wait for the pull request");
  }

  @Test
  void anEmptyListSaysSo() {
    starter.answer("GET /api/v1/temporary", 200, List.of());
    assertThat(starter.run("temporary").out).isEqualTo("No temporary measure is open.\n");
  }
}
