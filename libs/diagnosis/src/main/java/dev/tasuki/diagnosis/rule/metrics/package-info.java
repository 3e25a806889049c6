/**
 * The rules that read metrics. Start with {@link dev.tasuki.diagnosis.rule.metrics.MetricRules}.
 */
@NullMarked
package dev.tasuki.diagnosis.rule.metrics;

import org.jspecify.annotations.NullMarked;
