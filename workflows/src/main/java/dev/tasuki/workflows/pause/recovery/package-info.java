/**
 * How starters and workers find the workflow that keeps pauses and freezes, and what they do when
 * it is gone or has gone back in time. Both use this code, so they judge a namespace alike.
 *
 * <p>Start with {@link dev.tasuki.workflows.pause.recovery.SwitchesRecovery}. Nothing here is
 * workflow code.
 */
@NullMarked
package dev.tasuki.workflows.pause.recovery;

import org.jspecify.annotations.NullMarked;
