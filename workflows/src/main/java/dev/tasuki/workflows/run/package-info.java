/**
 * The interpreter's outside: the dynamic workflow, what it takes, what can be asked of it, and its
 * search attributes.
 *
 * <p>Enter by {@link dev.tasuki.workflows.run.RunInput} and {@link
 * dev.tasuki.workflows.run.RunOperations}.
 */
@NullMarked
package dev.tasuki.workflows.run;

import org.jspecify.annotations.NullMarked;
