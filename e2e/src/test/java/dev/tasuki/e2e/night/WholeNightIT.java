package dev.tasuki.e2e.night;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.OnlyInKillMatrix;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The report of the night is left in {@code target/night-report.md}, to be read. */
@OnlyInKillMatrix
@TestMethodOrder(MethodOrderer.MethodName.class)
final class WholeNightIT {
  @TempDir private Path folder;

  @Test
  void inThisProcessWithTimeSkipped() throws Exception {
    try (SkippingStage stage = new SkippingStage(folder)) {
      Night night = new Night(stage);
      Files.writeString(Path.of("target", "night-report.md"), night.play());
      night.playARestrictedOne();
    }
  }

  @Test
  @Timeout(1800)
  void onTheRealServerWithKills() throws Exception {
    try (RealStage stage = RealStage.prepare(folder)) {
      stage.start();
      Night night = new Night(stage);
      night.play();
      night.playARestrictedOne();
      try (Stream<Path> logs = Files.list(stage.sandbox().folder().resolve("logs"))) {
        assertThat(logs)
            .isNotEmpty()
            .allSatisfy(log -> assertThat(Files.readString(log)).doesNotContain("has leaked"));
      }
    }
  }
}
