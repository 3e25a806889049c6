/**
 * Shows a run while it goes, for the demo, {@code tasuki run} and {@code --watch}. Start with
 * {@link dev.tasuki.runs.follow.RunDisplay}.
 */
@NullMarked
package dev.tasuki.runs.follow;

import org.jspecify.annotations.NullMarked;
