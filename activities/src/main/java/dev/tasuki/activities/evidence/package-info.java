/**
 * What is kept as evidence of a step.
 *
 * <p>Enter by {@link dev.tasuki.activities.evidence.StepEvidence}. Where the bytes go is the
 * payload store's matter.
 */
@NullMarked
package dev.tasuki.activities.evidence;

import org.jspecify.annotations.NullMarked;
