package dev.tasuki.e2e.night;

import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The report of the night is left in {@code target/night-report.md}, to be read. */
@OnlyInLongSuite
@TestMethodOrder(MethodOrderer.MethodName.class)
@Tag(LongSuite.INCIDENTS)
final class WholeNightIT {
  @TempDir private Path folder;

  @Test
  void inThisProcessWithTimeSkipped() throws Exception {
    try (SkippingStage stage = new SkippingStage(folder)) {
      Files.writeString(Path.of("target", "night-report.md"), new Night(stage).play());
      new RestrictedNight(stage).play();
    }
  }

  @Test
  void onTheRealServerWithKills() throws Exception {
    try (RealStage stage = RealStage.prepare(folder)) {
      stage.start();
      Files.writeString(Path.of("target", "real-night-report.md"), new Night(stage).play());
      RestrictedNight restricted = new RestrictedNight(stage);
      String incident = restricted.play().id();
      String node = stage.kubernetes().nodes().getFirst().at("/metadata/name").asText();
      try (SeenFromOutside outside = new SeenFromOutside(stage, incident, restricted.ask(node))) {
        outside.nothingIsInListingsOrMetrics();
        outside.theCodecAndTheReviewOfABreakGlassShowNothing();
        outside.nothingIsInTheLogs();
      }
    }
  }
}
