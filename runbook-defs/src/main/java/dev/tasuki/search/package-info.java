/**
 * Finds the runbooks that fit alerts and words.
 *
 * <p>Enter by {@link dev.tasuki.search.RunbookSearch}.
 */
@NullMarked
package dev.tasuki.search;

import org.jspecify.annotations.NullMarked;
