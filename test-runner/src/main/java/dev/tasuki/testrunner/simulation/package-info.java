/**
 * Runs the real interpreter, its update handlers and its locks without Temporal, in one thread and
 * on a simulated clock. It knows nothing of test files.
 *
 * <p>Start at {@link dev.tasuki.testrunner.simulation.Simulation}.
 */
@NullMarked
package dev.tasuki.testrunner.simulation;

import org.jspecify.annotations.NullMarked;
