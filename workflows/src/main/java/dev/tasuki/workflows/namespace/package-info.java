/**
 * The Temporal namespace that runs live in: whether it is as Tasuki needs it, and what {@code
 * tasuki setup} adds to it.
 *
 * <p>Enter by {@link dev.tasuki.workflows.namespace.Namespace}. No workflow code comes in here.
 */
@NullMarked
package dev.tasuki.workflows.namespace;

import org.jspecify.annotations.NullMarked;
