/**
 * The handlers for alerts and metrics: Alertmanager, Prometheus and Datadog. Enter by a handler, or
 * by {@link dev.tasuki.activities.systems.monitoring.MonitoringApis}.
 */
@NullMarked
package dev.tasuki.activities.systems.monitoring;

import org.jspecify.annotations.NullMarked;
