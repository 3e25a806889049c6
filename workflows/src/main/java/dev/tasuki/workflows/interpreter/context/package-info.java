/**
 * The context that all parts of the interpreter share: the step tree, expression bindings, how
 * steps end, and the orders for the current event. Start with {@link
 * dev.tasuki.workflows.interpreter.context.Run}. It depends on none of those parts.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.context;

import org.jspecify.annotations.NullMarked;
