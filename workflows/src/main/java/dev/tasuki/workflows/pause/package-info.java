/**
 * Keeps what users have paused: one workflow for the whole namespace, which never ends, and tells
 * runs when they may try again.
 *
 * <p>Enter by {@link dev.tasuki.workflows.pause.SwitchesWorkflow}. What a record of a switch means
 * stands in {@link dev.tasuki.runs.pause.Switchboard}; obeying it is the handlers' and the runs'
 * matter.
 */
@NullMarked
package dev.tasuki.workflows.pause;

import org.jspecify.annotations.NullMarked;
