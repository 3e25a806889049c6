package dev.tasuki.starter.schedule;

import com.google.common.collect.Iterables;
import com.google.common.primitives.Booleans;
import io.temporal.api.schedule.v1.Schedule;
import io.temporal.api.schedule.v1.ScheduleState;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the schedules that paused ones have become. A trigger has no name, and an edit can change
 * the id of its schedule, so a pause passes to the new or edited schedules that are most like it.
 */
final class PauseHandover {
  private static final int ALIKE_IN_ALL = 3;

  /** The ids of the schedules that take over a pause, by the id of the paused one. */
  private final SortedMap<String, List<String>> successors = new TreeMap<>();

  private final Map<String, Schedule> there;

  /**
   * Compares the schedules by their ids.
   *
   * @param there as Temporal and the journal have them
   * @param wanted as they are written
   */
  PauseHandover(SortedMap<String, Schedule> there, SortedMap<String, Schedule> wanted) {
    this.there = there;
    List<Version> before = changed(there, wanted);
    List<Version> after = changed(wanted, there);
    for (Version paused : before.stream().filter(Version::isPaused).toList()) {
      // A runbook that is gone may have been renamed.
      boolean gone =
          wanted.keySet().stream().noneMatch(id -> runbook(id).equals(runbook(paused.id)));
      List<Version> candidates =
          after.stream()
              .filter(
                  it -> it.isOfRunbookOf(paused) || (gone && it.likeness(paused) == ALIKE_IN_ALL))
              .filter(it -> before.stream().noneMatch(other -> it.isMoreLike(other, paused)))
              .toList();
      int most = candidates.stream().mapToInt(paused::likeness).max().orElse(0);
      successors.put(
          paused.id,
          candidates.stream().filter(it -> paused.likeness(it) == most).map(Version::id).toList());
    }
  }

  private record Version(String id, Schedule schedule) {
    boolean isPaused() {
      return ScheduleSpecs.isPausedByAUser(schedule.getState());
    }

    boolean isOfRunbookOf(Version other) {
      return runbook(id).equals(runbook(other.id));
    }

    boolean isMoreLike(Version active, Version paused) {
      return !active.isPaused() && isOfRunbookOf(active) && likeness(active) > likeness(paused);
    }

    /** In how many they agree of the target, the mode with the parameters, and the times. */
    int likeness(Version other) {
      return Booleans.countTrue(
          part(id, 1).equals(part(other.id, 1)),
          part(id, 2).replaceFirst("-.*", "").equals(part(other.id, 2).replaceFirst("-.*", "")),
          times(schedule).equals(times(other.schedule)));
    }
  }

  private static List<Version> changed(Map<String, Schedule> these, Map<String, Schedule> those) {
    return these.entrySet().stream()
        .filter(it ->
            !those.containsKey(it.getKey())
                || !times(those.get(it.getKey())).equals(times(it.getValue())))
        .map(it -> new Version(it.getKey(), it.getValue()))
        .toList();
  }

  private static List<Object> times(Schedule schedule) {
    return List.of(
        schedule.getSpec().getStructuredCalendarList(), schedule.getSpec().getTimezoneName());
  }

  private static String runbook(String id) {
    return part(id, 0);
  }

  private static String part(String id, int index) {
    return Iterables.get(WantedSchedules.parts(id), index, "");
  }

  List<String> successorsOf(String paused) {
    return successors.getOrDefault(paused, List.of());
  }

  boolean isSuccessor(String id) {
    return successors.entrySet().stream()
        .anyMatch(it -> !it.getKey().equals(id) && it.getValue().contains(id));
  }

  /** The notes of all schedules that have a pause or take one over, by id. */
  SortedMap<String, String> notes() {
    SortedMap<String, String> notes = new TreeMap<>();
    Stream.concat(there.keySet().stream(), successors.values().stream().flatMap(List::stream))
        .filter(id -> stateOf(id).getPaused())
        .forEach(id -> notes.put(id, stateOf(id).getNotes()));
    return notes;
  }

  /** The state of a schedule, with the pause that it has or takes over. */
  ScheduleState stateOf(String id) {
    Stream<String> earlier =
        successors.keySet().stream().filter(it -> successorsOf(it).contains(id));
    return Stream.concat(Stream.of(id), earlier)
        .map(it -> there.getOrDefault(it, Schedule.getDefaultInstance()).getState())
        .filter(ScheduleSpecs::isPausedByAUser)
        .findFirst()
        .orElse(ScheduleState.getDefaultInstance());
  }
}
