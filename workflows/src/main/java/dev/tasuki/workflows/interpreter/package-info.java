/**
 * A pure state machine that turns a run's events into orders for its workflow and views for users.
 * It uses no clock, randomness, threads, I/O or Temporal API.
 *
 * <p>Start with {@link dev.tasuki.workflows.interpreter.Interpreter}, which passes each event to
 * one subpackage and then advances the steps. {@code docs/develop/changing-workflows.md} lists the
 * subpackages and their entry classes.
 */
@NullMarked
package dev.tasuki.workflows.interpreter;

import org.jspecify.annotations.NullMarked;
