package dev.tasuki.values.type;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MomentTextTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-12-20T09:05:00Z",
        "2026-12-20T18:05:00+09:00",
        "2026-12-20T18:05+0900",
        "2026-12-20 18:05:00+0900",
        "2026-12-20 18:05:00.000 +9",
        "2026-12-20t09:05:00z",
        "2026-12-20\t9:05 Z",
        "2026-12-20 05:05:00 -04:00",
        "2026-12-20 14:35 +05:30",
        "2026-12-20T14:50:00+0545",
        "2026-12-19 22:05 -11"
      })
  void yamlWritesOneMomentInManyWays(String text) {
    assertThat(MomentText.parse(text)).contains(Instant.parse("2026-12-20T09:05:00Z"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "tomorrow",
        "2026-12-20",
        "2026-12-20 18:05:00",
        "2026-13-20T09:00:00Z",
        "2026-12-20 25:00 +0900",
        "18:05 +0900"
      })
  void whatLacksAPartIsNoMoment(String text) {
    assertThat(MomentText.parse(text)).isEmpty();
  }

  @Test
  void whatIsMissingIsNamed() {
    assertThat(MomentText.correction("2026-12-20").english())
        .contains("the time of day and its zone");
    assertThat(MomentText.correction("2026-12-20 18:05").english())
        .startsWith("add its zone")
        .contains("+09:00");
    assertThat(MomentText.correction("soon").english()).contains("2026-11-22T09:00:00Z");
  }

  @Test
  void whatIsIsoAlreadyStaysAsItIsWritten() {
    assertThat(MomentText.iso("2026-12-20T18:05:00+09:00")).isEqualTo("2026-12-20T18:05:00+09:00");
    assertThat(MomentText.iso("2026-12-20 18:05 +0900")).isEqualTo("2026-12-20T09:05:00Z");
    assertThat(MomentText.iso("soon")).isEqualTo("soon");
  }
}
