package dev.tasuki.starter.health;

import dev.tasuki.protocol.doctor.HealthMetric;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.context.annotation.Context;
import java.util.List;

/** Exports what the starter's health reports. */
@Context
final class HealthGauges {
  HealthGauges(Readiness readiness, MeterRegistry meters) {
    HealthMetric metric = new HealthMetric(List.of(), readiness::problems);
    for (String part : metric.parts()) {
      Gauge.builder(HealthMetric.NAME, () -> metric.of(part))
          .description(HealthMetric.DESCRIPTION)
          .tag("part", part)
          .register(meters);
    }
  }
}
