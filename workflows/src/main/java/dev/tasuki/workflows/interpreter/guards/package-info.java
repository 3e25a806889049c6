/**
 * Checks guards and the run's premise before a step starts, without asking users. Start with {@link
 * dev.tasuki.workflows.interpreter.guards.Guards}.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.guards;

import org.jspecify.annotations.NullMarked;
