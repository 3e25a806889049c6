/**
 * Handlers for volumes, snapshots and the isolation of an instance. Begin at {@link
 * GrowVolumeHandler}.
 */
@NullMarked
package dev.tasuki.activities.aws.action.ec2;

import org.jspecify.annotations.NullMarked;
