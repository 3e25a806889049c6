/**
 * Stores pauses and freezes in one permanent workflow for the namespace, which signals runs when
 * they may retry.
 *
 * <p>Start with {@link dev.tasuki.workflows.pause.SwitchesWorkflow}. The rules are in {@link
 * dev.tasuki.runs.pause.Switchboard}; action handlers and runs enforce them.
 */
@NullMarked
package dev.tasuki.workflows.pause;

import org.jspecify.annotations.NullMarked;
