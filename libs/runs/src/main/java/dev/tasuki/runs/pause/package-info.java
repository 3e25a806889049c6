/**
 * The state of pauses and freezes, derived from signed records. The workflow that stores it, the
 * workers that enforce it and the starter that shows it all use this code.
 *
 * <p>Start with {@link dev.tasuki.runs.pause.Switchboard}. Nothing here depends on Temporal.
 */
@NullMarked
package dev.tasuki.runs.pause;

import org.jspecify.annotations.NullMarked;
