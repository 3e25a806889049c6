/**
 * The state of a run; start with {@link dev.tasuki.workflows.interpreter.state.RunMemory}. It
 * issues no orders. Continue-as-new carries it as JSON, so field names must not change.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.state;

import org.jspecify.annotations.NullMarked;
