/**
 * Runs that the clock starts. {@link dev.tasuki.starter.schedule.ScheduleKeeper} makes the
 * schedules in Temporal, and {@link dev.tasuki.starter.schedule.DueRuns} starts their runs.
 */
@NullMarked
package dev.tasuki.starter.schedule;

import org.jspecify.annotations.NullMarked;
