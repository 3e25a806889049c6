package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.diagnosis.metrics.Rise;
import java.time.Duration;
import java.time.Instant;

/**
 * The time in which a workload has not kept up.
 *
 * @param blur how much earlier it may have begun
 */
record Strain(Instant since, Instant until, Duration blur) {
  static Strain of(Rise rise) {
    return new Strain(rise.since(), rise.until(), rise.blur());
  }
}
