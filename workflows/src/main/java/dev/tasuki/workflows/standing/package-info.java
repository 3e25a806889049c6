/**
 * Keeps standing approvals in Temporal. Start at {@link
 * dev.tasuki.workflows.standing.StandingWorkflow}.
 */
@NullMarked
package dev.tasuki.workflows.standing;

import org.jspecify.annotations.NullMarked;
