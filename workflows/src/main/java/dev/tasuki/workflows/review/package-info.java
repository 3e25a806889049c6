/**
 * The review of what one person did alone: a workflow for each run with a broken gate, open until
 * another person has reviewed it.
 *
 * <p>Enter by {@link dev.tasuki.workflows.review.ReviewWorkflow}. It outlives its run, and changes
 * nothing.
 */
@NullMarked
package dev.tasuki.workflows.review;

import org.jspecify.annotations.NullMarked;
