/**
 * The handlers that work on nodes: cordon, taint, and have one store its logs.
 *
 * <p>Enter by a handler, or by {@link dev.tasuki.activities.kubernetes.node.Nodes} to find a node.
 * The pods on a node do not come in; {@code drain} has them.
 */
@NullMarked
package dev.tasuki.activities.kubernetes.node;

import org.jspecify.annotations.NullMarked;
