/**
 * Finds the runbooks that fit alerts and words.
 *
 * <p>Enter by {@link dev.tasuki.runbook.search.RunbookSearch}.
 */
@NullMarked
package dev.tasuki.runbook.search;

import org.jspecify.annotations.NullMarked;
