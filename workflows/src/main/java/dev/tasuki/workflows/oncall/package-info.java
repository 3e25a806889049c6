/**
 * Shifts that were taken over or come from PagerDuty. {@link
 * dev.tasuki.workflows.oncall.OnCallOfNamespace} keeps them, and {@link
 * dev.tasuki.workflows.oncall.OnCallFollower} brings them to each process, outside any workflow.
 */
@NullMarked
package dev.tasuki.workflows.oncall;

import org.jspecify.annotations.NullMarked;
