/**
 * What users do in a run, as an action like those of machines.
 *
 * <p>Enter by {@link dev.tasuki.activities.recipient.TaskHandler}. Questions are put and answered
 * in the workflow.
 */
@NullMarked
package dev.tasuki.activities.recipient;

import org.jspecify.annotations.NullMarked;
