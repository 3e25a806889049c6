/**
 * Which step comes next, and the kinds of steps that are neither action nor form. Enter by {@link
 * dev.tasuki.workflows.interpreter.walking.Walker}. No word of a person comes in here.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.walking;

import org.jspecify.annotations.NullMarked;
