/**
 * Records the evidence of steps.
 *
 * <p>Start at {@link dev.tasuki.activities.evidence.StepEvidence}. The payload store decides where
 * it is stored.
 */
@NullMarked
package dev.tasuki.activities.evidence;

import org.jspecify.annotations.NullMarked;
