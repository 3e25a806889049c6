/**
 * What is written after incidents: the report of one, and the metrics of many.
 *
 * <p>Enter by {@link dev.tasuki.incidents.report.IncidentReport} and {@link
 * dev.tasuki.incidents.report.IncidentMetrics}. A report knows no clock, so that a signed one reads
 * the same on any day.
 */
@NullMarked
package dev.tasuki.incidents.report;

import org.jspecify.annotations.NullMarked;
