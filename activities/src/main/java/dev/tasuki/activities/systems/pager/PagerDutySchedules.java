package dev.tasuki.activities.systems.pager;

import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.configuration.incident.OnCallSchedule.InPagerDuty;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.runs.oncall.OnCallBoard;
import dev.tasuki.runs.oncall.PagerShifts;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads schedules by PagerDuty's REST API. */
public record PagerDutySchedules(Systems systems) {
  /** For so long PagerDuty may be away before anybody's shift is unknown. */
  private static final Duration AHEAD = Duration.ofDays(8);

  private static final int MOST_ENTRIES = 500;

  /**
   * The final schedule, which has PagerDuty's overrides. The range is whole days, since PagerDuty
   * cuts the first and last shift to it and the answer should change only when the schedule does.
   *
   * @throws SystemFailure or {@link dev.tasuki.problem.RunbookException} if it cannot be read
   */
  public PagerShifts read(InPagerDuty schedule, Instant now) {
    PagerDutyIncidents api =
        new PagerDutyIncidents(systems.client(schedule.system(systems.configured())));
    Instant today = now.truncatedTo(ChronoUnit.DAYS);
    SystemAnswer answer =
        api.get("/schedules/{}", schedule.id())
            .query("since", today.minus(OnCallBoard.KEPT).toString())
            .query("until", today.plus(AHEAD).toString())
            .query("time_zone", "UTC")
            .read();
    String pointer = "/schedule/final_schedule/rendered_schedule_entries";
    List<SystemAnswer> rendered = answer.list(pointer);
    if (rendered.size() > MOST_ENTRIES) {
      throw answer.unexpected(pointer);
    }
    Map<String, String> mails = new TreeMap<>();
    List<PagerShifts.Entry> entries = new ArrayList<>();
    for (SystemAnswer entry : rendered) {
      entries.add(
          new PagerShifts.Entry(
              entry.line("/user/summary", 100),
              mails.computeIfAbsent(
                  entry.id("/user/id"), id -> PagerShifts.digestOf(mail(api, id))),
              entry.instant("/start"),
              entry.instant("/end")));
    }
    return new PagerShifts(schedule.id(), entries, Optional.empty());
  }

  /** Empty for a user who was deleted, and still stands in past shifts. */
  private static String mail(PagerDutyIncidents api, String user) {
    try {
      return api.get("/users/{}", user).read().line("/user/email", 300);
    } catch (SystemFailure e) {
      if (e.is(RunbookError.TARGET_NOT_FOUND)) {
        return "";
      }
      throw e;
    }
  }
}
