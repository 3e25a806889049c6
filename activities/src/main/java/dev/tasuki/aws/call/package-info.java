/**
 * How hands call AWS: any operation, with plain maps.
 *
 * <p>Enter by {@link dev.tasuki.aws.call.AwsCalls}. No hand and no account is known here.
 */
@NullMarked
package dev.tasuki.aws.call;

import org.jspecify.annotations.NullMarked;
