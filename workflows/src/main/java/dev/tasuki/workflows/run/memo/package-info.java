/** The memo of a run, from which lists are made without a query. */
@NullMarked
package dev.tasuki.workflows.run.memo;

import org.jspecify.annotations.NullMarked;
