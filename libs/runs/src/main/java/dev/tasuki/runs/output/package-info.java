/**
 * What scripts have printed. Workers write it to the payload store while a script runs, and
 * starters read it there, so it adds nothing to a run's history.
 *
 * <p>Start at {@link dev.tasuki.runs.output.ScriptLogs}.
 */
@NullMarked
package dev.tasuki.runs.output;

import org.jspecify.annotations.NullMarked;
