/**
 * What the interpreter and its workflow say to each other. Begin with {@link
 * dev.tasuki.workflows.interpreter.protocol.Event}, which comes in; orders go out. Data only.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.protocol;

import org.jspecify.annotations.NullMarked;
