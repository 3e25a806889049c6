/**
 * Finds and reads HTTP servers that run in a cluster, such as Alertmanager and Prometheus.
 *
 * <p>Start with {@code ServiceSearch} and {@code ServiceConnector}.
 */
@NullMarked
package dev.tasuki.activities.systems.service;

import org.jspecify.annotations.NullMarked;
