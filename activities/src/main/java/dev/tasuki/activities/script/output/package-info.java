/**
 * Bounds, masks and stores what a script prints, and parses its named outputs.
 *
 * <p>Start at {@link dev.tasuki.activities.script.output.OutputRecording}.
 */
@NullMarked
package dev.tasuki.activities.script.output;

import org.jspecify.annotations.NullMarked;
