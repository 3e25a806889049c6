/**
 * Incidents in Temporal: one workflow for each ({@link dev.tasuki.coordination.IncidentWorkflow}),
 * and the register that numbers them. They are shells; what happens is decided in {@code state}.
 */
@NullMarked
package dev.tasuki.coordination;

import org.jspecify.annotations.NullMarked;
