/**
 * A runbook as lines that users read before it runs: described without values, or planned with
 * them.
 *
 * <p>Enter by {@link dev.tasuki.runbook.plan.PlannedSteps}. Nothing is looked up outside.
 */
@NullMarked
package dev.tasuki.runbook.plan;

import org.jspecify.annotations.NullMarked;
