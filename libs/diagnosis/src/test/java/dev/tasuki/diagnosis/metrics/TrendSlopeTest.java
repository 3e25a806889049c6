package dev.tasuki.diagnosis.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrendSlopeTest {
  /**
   * Prometheus is asked for the last ten minutes in steps of ten seconds, and for the rest in steps
   * of two minutes.
   */
  @ParameterizedTest
  @ValueSource(ints = {5, 16, 20, 30, 46, 120})
  void theSlopeDoesNotDependOnHowFarTheValuesLieApart(int minutes) {
    long end = minutes * 60L;
    List<Long> times =
        LongStream.rangeClosed(0, end)
            .filter(time -> time % (time < end - 600 ? 120 : 10) == 0)
            .boxed()
            .toList();
    Series free =
        new Series(
            Signal.VOLUME_FREE,
            "kubelet",
            "shop",
            "PersistentVolumeClaim/data",
            "",
            0,
            times,
            times.stream().map(time -> 1e9 - 1000 * time).toList(),
            Map.of());

    assertThat(Trend.in(free, free.end()).orElseThrow().perSecond())
        .isCloseTo(-1000, withinPercentage(1));
  }
}
