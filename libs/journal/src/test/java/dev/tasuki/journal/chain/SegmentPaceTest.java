package dev.tasuki.journal.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class SegmentPaceTest {
  private final SegmentPace pace = new SegmentPace();

  private Duration pause(String run, long atMillis) {
    return Duration.ofNanos(pace.pauseNanos(run, Duration.ofMillis(atMillis).toNanos()));
  }

  @Test
  void aRunThatIsAloneNeverWaits() {
    assertThat(pause("a", 0)).isZero();
    assertThat(pause("a", 500)).isZero();
    assertThat(pause("b", 600)).isZero();
    assertThat(pause("a", 700)).isPositive();
    assertThat(pause("a", 1_700)).isZero();
  }

  @Test
  void besideOthersARunWaitsAFiftiethOfTheTimeBetweenItsEntriesAndNeverLong() {
    assertThat(pause("a", 0)).isZero();
    assertThat(pause("b", 0)).isZero();
    assertThat(pause("a", 100)).hasMillis(2);
    assertThat(pause("a", 100)).hasMillis(1);
    assertThat(pause("b", 3_600_000)).hasMillis(20);
  }

  @Test
  void whatBelongsToNoRunNeverWaits() {
    assertThat(pause("", 0)).isZero();
    assertThat(pause("a", 50)).isZero();
    assertThat(pause("", 100)).isZero();
  }
}
