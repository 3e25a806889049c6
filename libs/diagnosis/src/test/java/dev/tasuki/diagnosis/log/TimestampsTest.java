package dev.tasuki.diagnosis.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.DateTimeException;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TimestampsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "2024-02-29T23:59:58Z",
        "2026-03-04T05:06:07.08Z",
        "2026-03-04T05:06:07.123456789Z",
        "2026-03-04T05:06:07.123456+09:00",
        "2016-12-31T23:59:60Z",
        "0001-01-01T00:00:00Z"
      })
  void aTimeIsReadAsTheJdkReadsIt(String text) {
    assertThat(Timestamps.parse(text)).isEqualTo(Instant.parse(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "2026-02-30T00:00:00Z",
        "2026-03-04T25:06:07Z",
        "2026-03-04T05:06:0xZ",
        "2026-03-04T05:06:07.1"
      })
  void whatIsNoTimeIsRefused(String text) {
    assertThatThrownBy(() -> Timestamps.parse(text)).isInstanceOf(DateTimeException.class);
  }
}
