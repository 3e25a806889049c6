package dev.tasuki.diagnosis.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EasedRiseTest {
  @ParameterizedTest
  @CsvSource({"0.005, true", "0.045, true", "0.15, false", "1.5, false"})
  void aLatencyThatHasFallenToWhatNobodyNoticesIsOver(double lately, boolean over) {
    List<Long> times = LongStream.range(0, 36).map(step -> step * 10).boxed().toList();
    Series latency =
        new Series(
            Signal.LATENCY,
            "OpenTelemetry",
            "shop",
            "Deployment/api",
            "",
            20,
            times,
            times.stream().map(time -> time < 120 ? 0.005 : time < 300 ? 1.8 : lately).toList(),
            Map.of());

    assertThat(Rise.in(latency, latency.end()).orElseThrow().over()).isEqualTo(over);
  }
}
