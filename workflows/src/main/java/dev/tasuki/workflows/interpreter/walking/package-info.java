/**
 * Chooses the next step, and runs the kinds of steps other than actions and forms. Start with
 * {@link dev.tasuki.workflows.interpreter.walking.Walker}. User input is handled elsewhere.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.walking;

import org.jspecify.annotations.NullMarked;
