package dev.tasuki.activities.systems.pager;

import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.configuration.policy.OnCallSchedule.InPagerDuty;
import dev.tasuki.runs.oncall.OnCallBoard;
import dev.tasuki.runs.oncall.PagerShifts;
import dev.tasuki.values.error.RunbookError;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads schedules by PagerDuty's REST API. */
public record PagerDutySchedules(Systems systems) {
  /**
   * How far ahead shifts are fetched. PagerDuty can be unavailable for this long before any shift
   * is unknown.
   */
  private static final Duration AHEAD = Duration.ofDays(8);

  private static final int MOST_ENTRIES = 500;

  /**
   * The final schedule, which has PagerDuty's overrides. The range is whole days, since PagerDuty
   * cuts the first and last shift to it and the answer should change only when the schedule does.
   *
   * @throws SystemFailure or {@link dev.tasuki.values.error.RunbookException} if it cannot be read
   */
  public PagerShifts read(InPagerDuty schedule, Instant now) {
    PagerDutyIncidents api =
        new PagerDutyIncidents(systems.client(schedule.system(systems.configured())));
    Instant today = now.truncatedTo(ChronoUnit.DAYS);
    List<PagerShifts.Entry> entries;
    try {
      entries = ofLayers(api, within(api.get("/schedules/{}", schedule.id()), today).read());
    } catch (SystemFailure e) {
      // The first API answers 400 or 404 for a shift-based schedule.
      if (!e.is(RunbookError.TARGET_NOT_FOUND) && !e.is(RunbookError.TARGET_INVALID)) {
        throw e;
      }
      entries =
          ofShifts(
              api,
              within(api.get("/v3/schedules/{}", schedule.id()), today)
                  .query("include[]", "final_schedule")
                  .find()
                  .orElseThrow(() -> e));
    }
    return new PagerShifts(schedule.id(), entries, Optional.empty());
  }

  private static SystemRequest within(SystemRequest request, Instant today) {
    return request
        .query("since", today.minus(OnCallBoard.KEPT).toString())
        .query("until", today.plus(AHEAD).toString())
        .query("time_zone", "UTC");
  }

  private static List<PagerShifts.Entry> ofLayers(PagerDutyIncidents api, SystemAnswer answer) {
    Map<String, User> users = new TreeMap<>();
    List<PagerShifts.Entry> entries = new ArrayList<>();
    for (SystemAnswer entry :
        bounded(answer, "/schedule/final_schedule/rendered_schedule_entries")) {
      User user = users.computeIfAbsent(entry.id("/user/id"), id -> user(api, id));
      entries.add(
          new PagerShifts.Entry(
              entry.line("/user/summary", 100),
              user.mailDigest(),
              entry.instant("/start"),
              entry.instant("/end")));
    }
    return entries;
  }

  /** A shift that nobody has been given has no user. */
  private static List<PagerShifts.Entry> ofShifts(PagerDutyIncidents api, SystemAnswer answer) {
    Map<String, User> users = new TreeMap<>();
    List<PagerShifts.Entry> entries = new ArrayList<>();
    for (SystemAnswer shift :
        bounded(answer, "/schedule/final_schedule/computed_shift_assignments")) {
      if (shift.text("/member/type").equals("user_member")) {
        User user = users.computeIfAbsent(shift.id("/member/user_id"), id -> user(api, id));
        entries.add(
            new PagerShifts.Entry(
                user.name(),
                user.mailDigest(),
                shift.instant("/start_time"),
                shift.instant("/end_time")));
      }
    }
    entries.sort(Comparator.comparing(PagerShifts.Entry::from));
    return entries;
  }

  private static List<SystemAnswer> bounded(SystemAnswer answer, String pointer) {
    List<SystemAnswer> all = answer.list(pointer);
    if (all.size() > MOST_ENTRIES) {
      throw answer.unexpected(pointer);
    }
    return all;
  }

  private record User(String name, String mailDigest) {}

  /** A user who was deleted, and still stands in past shifts, has only an id. */
  private static User user(PagerDutyIncidents api, String id) {
    return api.get("/users/{}", id)
        .find()
        .map(answer ->
            new User(
                answer.line("/user/name", 100),
                PagerShifts.digestOf(answer.line("/user/email", 300))))
        .orElseGet(() -> new User(id, PagerShifts.digestOf("")));
  }
}
