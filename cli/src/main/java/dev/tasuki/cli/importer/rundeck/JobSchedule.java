package dev.tasuki.cli.importer.rundeck;

import static dev.tasuki.runbook.draft.DraftStep.map;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import java.time.ZoneId;
import java.util.Set;

/** Drafts the schedule of a job as a trigger that is paused, because Rundeck still runs the job. */
final class JobSchedule {
  private JobSchedule() {}

  /** Call it after all parameters are declared. */
  static void add(Job job) {
    Draft draft = job.draft();
    boolean enabled = !job.fields().isOff("scheduleEnabled");
    String zone = job.fields().text("timeZone").strip();
    if (job.fields().fields("schedule").keys().isEmpty()) {
      return;
    }
    String quartz = quartz(job.fields().fields("schedule"));
    QuartzCron cron;
    try {
      cron = QuartzCron.of(quartz);
    } catch (NotUnderstoodException why) {
      job.notes().decide(draft.text("rundeck.todo.noSchedule", quartz, draft.reason(why)));
      return;
    }
    boolean known = ZoneId.getAvailableZoneIds().contains(zone);
    Set<String> required = draft.parameters().required().keySet();
    if (!required.isEmpty()) {
      job.notes()
          .decide(
              draft.text(
                  "rundeck.todo.scheduleValues",
                  cron.unix() + (known ? " (" + zone + ")" : ""),
                  String.join(", ", required)));
      return;
    }
    job.notes()
        .decide(draft.text(enabled ? "rundeck.todo.schedule" : "rundeck.todo.scheduleOff", quartz));
    if (!known) {
      job.notes()
          .decide(
              zone.isEmpty()
                  ? draft.text("rundeck.todo.noZone")
                  : draft.text("rundeck.todo.zone", zone));
    }
    if (cron.second() != 0) {
      job.notes().decide(draft.text("rundeck.todo.second", cron.second()));
    }
    draft
        .head()
        .trigger(
            map(
                "source",
                "schedule",
                "cron",
                cron.unix(),
                "zone",
                known ? zone : "UTC",
                "start",
                "execute",
                "paused",
                true));
  }

  /** Rundeck takes the day of the month if there is one, and else the weekday. */
  private static String quartz(JobFields schedule) {
    if (schedule.has("crontab")) {
      return schedule.text("crontab").strip();
    }
    JobFields time = schedule.fields("time");
    String day = field(schedule.fields("dayofmonth"), "day", "?");
    schedule.fields("weekday").skipIf("day", "[?*]");
    return String.join(
        " ",
        field(time, "seconds", "0"),
        field(time, "minute", "0"),
        field(time, "hour", "0"),
        day,
        field(schedule, "month", "*"),
        day.equals("?") ? field(schedule.fields("weekday"), "day", "*") : "?",
        field(schedule, "year", "*"));
  }

  private static String field(JobFields fields, String key, String otherwise) {
    String value = fields.text(key).replaceAll("\\s", "");
    return value.isEmpty() ? otherwise : value;
  }
}
