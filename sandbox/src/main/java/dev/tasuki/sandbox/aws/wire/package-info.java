/**
 * AWS's protocols, in both directions, from botocore's models. Outside this package parameters and
 * answers are JSON with the models' member names, times in RFC 3339 and bytes in Base64.
 *
 * <p>Enter by {@link dev.tasuki.sandbox.aws.wire.WireCall} and {@link
 * dev.tasuki.sandbox.aws.wire.WireModels}. What cannot be read is an {@link
 * IllegalArgumentException}. No state comes in.
 */
@NullMarked
package dev.tasuki.sandbox.aws.wire;

import org.jspecify.annotations.NullMarked;
