/**
 * The section {@code workflows}: a team's own Temporal workflows as actions. Start at {@link
 * dev.tasuki.configuration.workflow.WorkflowsReader}.
 */
@NullMarked
package dev.tasuki.configuration.workflow;

import org.jspecify.annotations.NullMarked;
