/**
 * Reviews of bypassed gates, as after break-glass: one workflow for each such run, open until
 * another user has reviewed it.
 *
 * <p>Start with {@link dev.tasuki.workflows.review.ReviewWorkflow}. It outlives its run, and
 * changes nothing.
 */
@NullMarked
package dev.tasuki.workflows.review;

import org.jspecify.annotations.NullMarked;
