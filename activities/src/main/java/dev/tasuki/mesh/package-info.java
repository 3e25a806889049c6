/**
 * The hands for service meshes: they read and shift routes, or run istioctl or linkerd in a Job.
 *
 * <p>Enter by a hand.
 */
@NullMarked
package dev.tasuki.mesh;

import org.jspecify.annotations.NullMarked;
