package dev.tasuki.protocol.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class HealthMetricTest {
  @Test
  void eachProblemCountsInOneSeriesAndNoneIsLeftOut() {
    HealthMetric metric =
        new HealthMetric(
            List.of("a"),
            () ->
                Stream.of("journal.spool", "clusters.a.kubeconfig", "temporal", "policy")
                    .map(part -> Diagnosis.degraded(part, "fails", "fix it")));
    assertThat(metric.parts().stream().filter(part -> metric.of(part) > 0))
        .containsExactlyInAnyOrder("journal.spool", "clusters.a.kubeconfig", "other");
    assertThat(metric.of("other")).isEqualTo(2);
  }
}
