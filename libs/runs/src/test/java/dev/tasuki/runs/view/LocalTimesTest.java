package dev.tasuki.runs.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneId;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class LocalTimesTest {
  @Test
  void aTimeIsShownAsTheReadersClockHasIt() {
    assertThat(LocalTimes.in("waits until 2026-12-18T15:00:00Z", ZoneId.of("Asia/Tokyo")))
        .isEqualTo("waits until 2026-12-19 00:00:00 JST");
    assertThat(LocalTimes.in("2026-99-18T15:00:00Z", ZoneOffset.UTC))
        .isEqualTo("2026-99-18T15:00:00Z");
  }
}
