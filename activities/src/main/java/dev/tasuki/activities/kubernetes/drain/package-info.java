/**
 * Drains: which pods of a node are evicted, in whose way that is, and the evictions themselves.
 *
 * <p>Enter by a handler. Nothing else evicts; other ways to take a pod away stand in {@code pod}.
 */
@NullMarked
package dev.tasuki.activities.kubernetes.drain;

import org.jspecify.annotations.NullMarked;
