/**
 * The handlers for service meshes: they read and shift routes, or run istioctl or linkerd in a Job.
 *
 * <p>Enter by a handler.
 */
@NullMarked
package dev.tasuki.activities.kubernetes.mesh;

import org.jspecify.annotations.NullMarked;
