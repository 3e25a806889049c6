/**
 * The state of a run; start with {@link dev.tasuki.workflows.interpreter.state.RunMemory}. It
 * issues no orders. Continue-as-new carries it as JSON, so field names must not change. Its length
 * must not change either, because it decides when a run continues.
 *
 * <p>Most classes have private fields, and methods for their transitions. The public fields of
 * forms, locks, the premise and the undo stack are each assigned by one package.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.state;

import org.jspecify.annotations.NullMarked;
