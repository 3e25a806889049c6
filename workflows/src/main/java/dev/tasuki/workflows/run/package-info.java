/**
 * Connects the interpreter to Temporal: the dynamic workflow, its input, its updates, signals and
 * queries, and its search attributes.
 *
 * <p>Start with {@link dev.tasuki.workflows.run.RunInput} and {@link
 * dev.tasuki.workflows.run.RunOperations}.
 */
@NullMarked
package dev.tasuki.workflows.run;

import org.jspecify.annotations.NullMarked;
