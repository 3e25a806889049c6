/**
 * The hands for alerts and metrics: Alertmanager, Prometheus and Datadog. Enter by a hand, or by
 * {@link dev.tasuki.monitoring.MonitoringApis}.
 */
@NullMarked
package dev.tasuki.monitoring;

import org.jspecify.annotations.NullMarked;
