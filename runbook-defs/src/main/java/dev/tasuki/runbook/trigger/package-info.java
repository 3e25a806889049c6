/**
 * From an alert to the runs that runbooks want of it.
 *
 * <p>Enter by {@link dev.tasuki.runbook.trigger.TriggerMatcher}. Whether they may start is no
 * matter of this package.
 */
@NullMarked
package dev.tasuki.runbook.trigger;

import org.jspecify.annotations.NullMarked;
