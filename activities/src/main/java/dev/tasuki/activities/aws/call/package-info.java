/**
 * How handlers call AWS: any operation, with plain maps.
 *
 * <p>Enter by {@link dev.tasuki.activities.aws.call.AwsCalls}. No handler and no account is known
 * here.
 */
@NullMarked
package dev.tasuki.activities.aws.call;

import org.jspecify.annotations.NullMarked;
