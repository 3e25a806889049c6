/**
 * Incidents in Temporal: one workflow for each ({@link
 * dev.tasuki.workflows.incident.IncidentWorkflow}), and the register that numbers them. They are
 * shells; what happens is decided in {@code state}.
 */
@NullMarked
package dev.tasuki.workflows.incident;

import org.jspecify.annotations.NullMarked;
