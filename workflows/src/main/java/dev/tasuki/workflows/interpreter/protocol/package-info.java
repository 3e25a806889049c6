/**
 * The data that the interpreter exchanges with its workflow: events come in, and orders go out.
 * Start with {@link dev.tasuki.workflows.interpreter.protocol.Event}.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.protocol;

import org.jspecify.annotations.NullMarked;
