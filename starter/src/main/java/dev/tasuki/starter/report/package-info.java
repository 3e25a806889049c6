/**
 * Reports, summaries and metrics of incidents as files and texts: PDF, and the wording by a model.
 *
 * <p>Enter by {@link dev.tasuki.starter.report.ReportPdf} and {@link
 * dev.tasuki.starter.report.SummaryWording}. Nothing here commands an incident or a run, so that no
 * model can.
 */
@NullMarked
package dev.tasuki.starter.report;

import org.jspecify.annotations.NullMarked;
