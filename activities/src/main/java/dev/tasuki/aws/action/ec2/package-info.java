/**
 * Hands for volumes, snapshots and the isolation of an instance. Begin at {@link GrowVolumeHand}.
 */
@NullMarked
package dev.tasuki.aws.action.ec2;

import org.jspecify.annotations.NullMarked;
