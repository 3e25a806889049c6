/**
 * What a run remembers. Begin with {@link dev.tasuki.workflows.interpreter.state.RunMemory}. Its
 * JSON is carried into the next execution, so the names of fields stay. Nothing here gives an
 * order.
 */
@NullMarked
package dev.tasuki.workflows.interpreter.state;

import org.jspecify.annotations.NullMarked;
