/**
 * What all subjects share: the tree of steps, what expressions see, how steps end, and the orders
 * of this turn. Enter by {@link dev.tasuki.workflows.interpreter.context.Run}. No subject is known
 * here.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.context;

import org.jspecify.annotations.NullMarked;
