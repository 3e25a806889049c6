/**
 * Runs a team's own Temporal workflows as actions. Start at {@link
 * dev.tasuki.activities.workflow.WorkflowHandler}.
 */
@NullMarked
package dev.tasuki.activities.workflow;

import org.jspecify.annotations.NullMarked;
