package dev.tasuki.starter.schedule;

import com.google.protobuf.util.Durations;
import dev.tasuki.runbook.definition.Schedule.Overlap;
import dev.tasuki.runbook.trigger.CronFields;
import dev.tasuki.runbook.trigger.ScheduleTimes;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.api.common.v1.WorkflowType;
import io.temporal.api.enums.v1.ScheduleOverlapPolicy;
import io.temporal.api.enums.v1.TaskQueueKind;
import io.temporal.api.schedule.v1.IntervalSpec;
import io.temporal.api.schedule.v1.Range;
import io.temporal.api.schedule.v1.Schedule;
import io.temporal.api.schedule.v1.ScheduleAction;
import io.temporal.api.schedule.v1.SchedulePolicies;
import io.temporal.api.schedule.v1.ScheduleSpec;
import io.temporal.api.schedule.v1.ScheduleState;
import io.temporal.api.schedule.v1.StructuredCalendarSpec;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.api.workflow.v1.NewWorkflowExecutionInfo;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A schedule in Temporal's terms. Its action has no input: it only wakes a starter. */
final class ScheduleSpecs {
  /** The note that Temporal keeps with the schedule. */
  static final String PAUSED_IN_RUNBOOK = "paused in the runbook";

  private ScheduleSpecs() {}

  /** With the pause that users have set in {@code state}, if any. */
  static Schedule of(WantedSchedule wanted, ScheduleState state, Instant now) {
    ScheduleState.Builder kept = ScheduleState.newBuilder();
    if (isPausedByAUser(state)) {
      kept.setPaused(true).setNotes(state.getNotes());
    } else if (wanted.when().paused()) {
      kept.setPaused(true).setNotes(PAUSED_IN_RUNBOOK);
    }
    NewWorkflowExecutionInfo.Builder wake =
        NewWorkflowExecutionInfo.newBuilder()
            .setWorkflowId(wanted.id())
            .setWorkflowType(WorkflowType.newBuilder().setName(ScheduleWorkflow.TYPE))
            .setTaskQueue(
                TaskQueue.newBuilder()
                    .setName(TaskQueues.STARTER)
                    .setKind(TaskQueueKind.TASK_QUEUE_KIND_NORMAL));
    ScheduleOverlapPolicy overlap =
        switch (wanted.when().overlap().orElse(Overlap.SKIP)) {
          case SKIP -> ScheduleOverlapPolicy.SCHEDULE_OVERLAP_POLICY_SKIP;
          case WAIT -> ScheduleOverlapPolicy.SCHEDULE_OVERLAP_POLICY_BUFFER_ONE;
          case ALLOW -> ScheduleOverlapPolicy.SCHEDULE_OVERLAP_POLICY_ALLOW_ALL;
        };
    return Schedule.newBuilder()
        .setSpec(times(wanted, now))
        .setAction(ScheduleAction.newBuilder().setStartWorkflow(wake))
        .setPolicies(
            SchedulePolicies.newBuilder()
                .setOverlapPolicy(overlap)
                .setCatchupWindow(Durations.fromMillis(wanted.when().window().toMillis())))
        .setState(kept)
        .build();
  }

  static Schedule paused(Schedule schedule, String note) {
    return schedule.toBuilder()
        .setState(ScheduleState.newBuilder().setPaused(true).setNotes(note))
        .build();
  }

  static boolean isPausedByAUser(ScheduleState state) {
    return state.getPaused() && !state.getNotes().equals(PAUSED_IN_RUNBOOK);
  }

  /** The keys in which two differ. */
  static List<String> differences(Schedule one, Schedule other) {
    Map<String, Function<Schedule, Object>> keys =
        Map.of(
            "cron", of -> of.getSpec().toBuilder().clearTimezoneName().clearJitter().build(),
            "zone", of -> of.getSpec().getTimezoneName(),
            "jitter", of -> of.getSpec().getJitter(),
            "overlap", of -> of.getPolicies().toBuilder().clearCatchupWindow().build(),
            "catch-up", of -> of.getPolicies().getCatchupWindow(),
            "paused", of -> of.getState().toBuilder().clearNotes().build(),
            "action", Schedule::getAction);
    return keys.entrySet().stream()
        .filter(key -> !key.getValue().apply(one).equals(key.getValue().apply(other)))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /**
   * Uses calendars, because with a cron string Temporal would require both the day of the month and
   * the day of the week to match.
   */
  private static ScheduleSpec times(WantedSchedule wanted, Instant now) {
    ScheduleTimes times = wanted.times();
    CronFields cron = times.cron();
    ScheduleSpec.Builder spec = ScheduleSpec.newBuilder().setTimezoneName(wanted.when().zone());
    wanted
        .when()
        .jitter()
        .ifPresent(jitter -> spec.setJitter(Durations.fromMillis(jitter.toMillis())));
    if (cron.eitherDay()) {
      spec.addStructuredCalendar(calendar(cron).clearDayOfWeek().addDayOfWeek(range(0, 6)));
      spec.addStructuredCalendar(calendar(cron).clearDayOfMonth().addDayOfMonth(range(1, 31)));
    } else {
      spec.addStructuredCalendar(calendar(cron));
    }
    // Calendars miss the skipped hour, and in Europe/Berlin times of the repeated one (server
    // 1.32.0).
    // Intervals count from 1970, so that one of this length first ends at exactly that moment.
    for (Instant at : times.atChanges(now)) {
      spec.addInterval(
          IntervalSpec.newBuilder().setInterval(Durations.fromSeconds(at.getEpochSecond())));
    }

    return spec.build();
  }

  private static StructuredCalendarSpec.Builder calendar(CronFields cron) {
    return StructuredCalendarSpec.newBuilder()
        .addSecond(range(0, 0))
        .addAllMinute(ranges(cron.minutes()))
        .addAllHour(ranges(cron.hours()))
        .addAllDayOfMonth(ranges(cron.days()))
        .addAllMonth(ranges(cron.months()))
        .addAllDayOfWeek(ranges(cron.weekdays()));
  }

  private static List<Range> ranges(List<Integer> values) {
    return values.getLast() - values.getFirst() + 1 == values.size()
        ? List.of(range(values.getFirst(), values.getLast()))
        : values.stream().map(value -> range(value, value)).toList();
  }

  private static Range range(int from, int to) {
    return Range.newBuilder().setStart(from).setEnd(to).setStep(1).build();
  }
}
