/**
 * The hands of {@code aws.call} and {@code aws.metric}.
 *
 * <p>Enter by {@link dev.tasuki.aws.generic.CallAwsHand}. What it knows of an operation comes from
 * the models and the reviewed table.
 */
@NullMarked
package dev.tasuki.aws.generic;

import org.jspecify.annotations.NullMarked;
