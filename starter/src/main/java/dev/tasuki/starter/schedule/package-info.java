/**
 * Runs that the clock starts. {@link dev.tasuki.starter.schedule.ScheduleKeeper} makes the
 * schedules in Temporal, and {@link dev.tasuki.starter.schedule.DueRuns} starts their runs. {@link
 * dev.tasuki.starter.schedule.ScheduleLog} keeps the results, and decides what the owner is told. A
 * schedule is paused if Temporal or {@link dev.tasuki.starter.schedule.ScheduleJournal} says so.
 */
@NullMarked
package dev.tasuki.starter.schedule;

import org.jspecify.annotations.NullMarked;
