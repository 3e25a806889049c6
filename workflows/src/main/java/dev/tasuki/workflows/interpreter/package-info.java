/**
 * What a run does next: a pure machine that takes events and gives orders, and the view that it
 * makes of itself for users.
 *
 * <p>Enter by {@link dev.tasuki.workflows.interpreter.Interpreter}. It hands each event to one
 * subject, and then walks on. Each subject is a package with one public entry class; {@code
 * docs/develop/changing-workflows.md} lists them. No clock, no randomness, no threads, no input or
 * output, and nothing of Temporal comes in.
 */
@NullMarked
package dev.tasuki.workflows.interpreter;

import org.jspecify.annotations.NullMarked;
