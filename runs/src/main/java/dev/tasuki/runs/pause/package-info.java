/**
 * What users have paused, as signed records say it: the one way in which the entity that keeps it,
 * the workers that obey it and the starter that shows it read the same records.
 *
 * <p>Enter by {@link dev.tasuki.runs.pause.Switchboard}. Nothing here knows Temporal.
 */
@NullMarked
package dev.tasuki.runs.pause;

import org.jspecify.annotations.NullMarked;
