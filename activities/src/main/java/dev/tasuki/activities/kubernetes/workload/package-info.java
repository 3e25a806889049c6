/**
 * The handlers that work on Deployments, StatefulSets and DaemonSets: scale, restart, roll back,
 * give other resources, and tell how far a rollout is.
 *
 * <p>Enter by a handler. Jobs do not come in; {@code container} has them.
 */
@NullMarked
package dev.tasuki.activities.kubernetes.workload;

import org.jspecify.annotations.NullMarked;
