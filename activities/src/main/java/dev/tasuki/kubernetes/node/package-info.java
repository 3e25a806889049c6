/**
 * The hands that work on nodes: cordon, taint, and have one store its logs.
 *
 * <p>Enter by a hand, or by {@link dev.tasuki.kubernetes.node.Nodes} to find a node. The pods on a
 * node do not come in; {@code drain} has them.
 */
@NullMarked
package dev.tasuki.kubernetes.node;

import org.jspecify.annotations.NullMarked;
