/**
 * The handlers of {@code aws.call} and {@code aws.metric}.
 *
 * <p>Enter by {@link dev.tasuki.activities.aws.generic.CallAwsHandler}. What it knows of an
 * operation comes from the models and the reviewed table.
 */
@NullMarked
package dev.tasuki.activities.aws.generic;

import org.jspecify.annotations.NullMarked;
