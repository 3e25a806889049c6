/**
 * Reads the series of a diagnosis from Prometheus, Datadog or the metrics API. Start with {@link
 * dev.tasuki.activities.diagnosis.metrics.MetricSources}.
 */
@NullMarked
package dev.tasuki.activities.diagnosis.metrics;

import org.jspecify.annotations.NullMarked;
