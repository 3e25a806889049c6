package dev.tasuki.incidents.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncidentRunTest {
  private static IncidentRun diagnosis(String now) {
    return new IncidentRun(
        "r:prod-a:1",
        "r",
        "R",
        "prod-a",
        "diagnose",
        "alert:a",
        Instant.EPOCH,
        Optional.empty(),
        "done",
        Text.unkeyed(now),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Optional.of(true));
  }

  @Test
  void anAutomaticDiagnosisStaysOneWhenItIsShortenedOrGone() {
    assertThat(diagnosis("").brief().blocksClosing()).isFalse();
    assertThat(diagnosis("").gone(Instant.EPOCH).unattended()).contains(true);
  }

  @ParameterizedTest
  @CsvSource({"done: fine,fine,done: fine", "fine,fine,done: fine", "'','',done"})
  void theEndThatAnEarlierReleaseStoredHasItsStateOnce(String now, String result, String logged) {
    IncidentRun run = diagnosis(now);
    assertThat(run.result().english()).isEqualTo(result);
    assertThat(run.loggedEnding()).isEqualTo(logged);
  }
}
