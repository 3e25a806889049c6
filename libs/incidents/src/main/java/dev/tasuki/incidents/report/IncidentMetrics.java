package dev.tasuki.incidents.report;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentEntry.Kind;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.UndoState;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The metrics of the incidents opened in a period. Drills are counted separately and excluded from
 * all other metrics.
 *
 * @param until the end of the period, exclusive
 * @param severities grouped by each incident's highest severity
 * @param todos the number of action items, of which {@code todosInTime} were done on time and
 *     {@code todosOverdue} are overdue
 */
public record IncidentMetrics(
    Instant from,
    Instant until,
    int incidents,
    int drills,
    List<Spread> times,
    List<OfSeverity> severities,
    List<OfRunbook> runbooks,
    List<OfPerson> people,
    int todos,
    int todosInTime,
    int todosOverdue) {
  private static final int NIGHT_BEGINS = 22;
  private static final int NIGHT_ENDS = 6;

  /**
   * One of the {@link ResponseTimes} over the incidents that have it, by nearest rank.
   *
   * @param name {@code detect}, {@code answer}, {@code contain}, {@code mitigate} or {@code
   *     resolve}
   */
  public record Spread(String name, int incidents, Duration median, Duration p90) {}

  public record OfSeverity(IncidentSeverity severity, int incidents, List<Spread> times) {}

  /**
   * The runs of one runbook in these incidents.
   *
   * @param executions the runs in execute mode that have ended
   * @param succeeded the executions that left nothing to do, which excludes those that were handed
   *     over
   * @param undone the executions that rolled back a change, or failed to
   */
  public record OfRunbook(String runbook, int runs, int executions, int succeeded, int undone) {}

  /**
   * One responder's workload.
   *
   * @param incidents the incidents that the responder took part in
   * @param inCommand the time as commander, up to resolution
   * @param atNight the pages acknowledged from 22:00 to 06:00
   * @param decisions approvals, denials and answers in runs
   */
  public record OfPerson(
      String person,
      int incidents,
      Duration inCommand,
      int callsAnswered,
      int atNight,
      int decisions) {}

  /**
   * Those of these incidents that were opened in the period.
   *
   * @param zone in which it is night
   */
  public static IncidentMetrics of(
      List<IncidentView> all, Instant from, Instant until, Instant now, ZoneId zone) {
    List<IncidentView> opened =
        all.stream()
            .filter(it -> !it.opened().isBefore(from) && it.opened().isBefore(until))
            .toList();
    List<IncidentView> real = opened.stream().filter(it -> !it.opening().drill()).toList();
    List<IncidentView.Prevention> todos =
        real.stream().flatMap(it -> it.prevention().stream()).toList();
    return new IncidentMetrics(
        from,
        until,
        real.size(),
        opened.size() - real.size(),
        times(real),
        real.stream()
            .collect(
                Collectors.groupingBy(IncidentReport::worst, TreeMap::new, Collectors.toList()))
            .entrySet()
            .stream()
            .map(it -> new OfSeverity(it.getKey(), it.getValue().size(), times(it.getValue())))
            .toList(),
        runbooks(real),
        people(real, now, zone),
        todos.size(),
        count(todos, it -> it.done().filter(done -> !done.at().isAfter(it.due())).isPresent()),
        count(todos, it -> it.done().isEmpty() && it.due().isBefore(now)));
  }

  private static List<Spread> times(List<IncidentView> incidents) {
    Map<String, List<Duration>> known = new LinkedHashMap<>();
    for (IncidentView incident : incidents) {
      ResponseTimes.of(incident)
          .byName()
          .forEach((name, time) ->
              known.computeIfAbsent(name, _ -> new ArrayList<>()).addAll(time.stream().toList()));
    }
    return known.entrySet().stream()
        .filter(it -> !it.getValue().isEmpty())
        .map(it ->
            new Spread(
                it.getKey(),
                it.getValue().size(),
                rank(it.getValue(), 50),
                rank(it.getValue(), 90)))
        .toList();
  }

  private static Duration rank(List<Duration> times, int percent) {
    return times.stream().sorted().toList().get(Math.ceilDiv(times.size() * percent, 100) - 1);
  }

  /** A run that belongs to two incidents is one run. */
  private static List<OfRunbook> runbooks(List<IncidentView> incidents) {
    Map<List<Object>, IncidentRun> runs = new LinkedHashMap<>();
    incidents.forEach(
        it -> it.runs().forEach(run -> runs.put(List.of(run.id(), run.started()), run)));
    return runs.values().stream()
        .collect(Collectors.groupingBy(IncidentRun::runbook, TreeMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .map(it -> runbook(it.getKey(), it.getValue()))
        .toList();
  }

  private static OfRunbook runbook(String runbook, List<IncidentRun> runs) {
    List<IncidentRun> executions =
        runs.stream().filter(run -> !run.open() && run.mode().equals(Mode.EXECUTE.word())).toList();
    return new OfRunbook(
        runbook,
        runs.size(),
        executions.size(),
        count(
            executions,
            run ->
                List.of(RunState.DONE.word(), RunState.NO_ACTION.word())
                    .contains(run.shownState())),
        count(
            executions,
            run ->
                run.changes().stream()
                    .anyMatch(it -> it.undo() == UndoState.UNDONE || it.undo() == UndoState.DEBT)));
  }

  /** Runs, alerts and clients have a colon in their names; users have none. */
  private static List<OfPerson> people(List<IncidentView> incidents, Instant now, ZoneId zone) {
    return incidents.stream()
        .flatMap(it -> it.log().stream())
        .map(IncidentEntry::by)
        .filter(by -> !by.isEmpty() && !by.contains(":"))
        .distinct()
        .sorted()
        .map(person -> person(person, incidents, now, zone))
        .toList();
  }

  private static OfPerson person(
      String person, List<IncidentView> incidents, Instant now, ZoneId zone) {
    List<IncidentEntry> own =
        incidents.stream()
            .flatMap(it -> it.log().stream())
            .filter(it -> it.by().equals(person))
            .toList();
    List<Integer> hours =
        own.stream()
            .filter(it -> it.kind() == Kind.ACKNOWLEDGED)
            .map(it -> it.at().atZone(zone).getHour())
            .toList();
    Set<Kind> decisions = Set.of(Kind.RUN_APPROVED, Kind.RUN_DENIED, Kind.RUN_ANSWERED);
    return new OfPerson(
        person,
        count(incidents, it -> it.log().stream().anyMatch(entry -> entry.by().equals(person))),
        incidents.stream()
            .map(it -> inCommand(person, it, now))
            .reduce(Duration.ZERO, Duration::plus),
        hours.size(),
        count(hours, hour -> hour >= NIGHT_BEGINS || hour < NIGHT_ENDS),
        count(own, it -> decisions.contains(it.kind())));
  }

  private static Duration inCommand(String person, IncidentView view, Instant now) {
    Instant over = ResponseTimes.of(view).resolve().map(view.detected()::plus).orElse(now);
    return IncidentReport.commanders(view).stream()
        .filter(it -> it.person().equals(person))
        .map(it -> ResponseTimes.between(it.from(), it.until().filter(over::isAfter).orElse(over)))
        .reduce(Duration.ZERO, Duration::plus);
  }

  private static <T> int count(List<T> all, Predicate<T> which) {
    return (int) all.stream().filter(which).count();
  }
}
