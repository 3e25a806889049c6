/** Changes to the schedules of EventBridge Scheduler. */
@NullMarked
package dev.tasuki.activities.aws.action.scheduler;

import org.jspecify.annotations.NullMarked;
