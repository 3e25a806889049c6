/**
 * What is written after incidents: the report of one, and the figures of many.
 *
 * <p>Enter by {@link dev.tasuki.incident.report.IncidentReport} and {@link
 * dev.tasuki.incident.report.IncidentFigures}. A report knows no clock, so that a signed one reads
 * the same on any day.
 */
@NullMarked
package dev.tasuki.incident.report;

import org.jspecify.annotations.NullMarked;
