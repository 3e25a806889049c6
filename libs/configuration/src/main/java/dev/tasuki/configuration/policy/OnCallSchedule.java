package dev.tasuki.configuration.policy;

import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.NamedSystems;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.runs.oncall.Shift;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An on-call schedule. A shift begins on each of {@code days} and lasts until the next one begins,
 * so nights and weekends are covered too.
 *
 * @param leader the backup for everybody, who has no term
 * @param days the days on which a shift begins; at least one
 * @param rotation applies when no term does
 * @param pagerDuty takes precedence over terms and rotation
 * @param mayTake members and groups who may take over a shift, besides those on the schedule
 */
public record OnCallSchedule(
    String name,
    String leader,
    ZoneId zone,
    LocalTime changesAt,
    List<DayOfWeek> days,
    List<Term> terms,
    List<Swap> swaps,
    Optional<Rotation> rotation,
    Optional<InPagerDuty> pagerDuty,
    List<String> mayTake,
    OutsideShifts outside) {
  public static final Duration LONGEST_TAKEOVER = Duration.ofDays(14);

  public OnCallSchedule {
    days = List.copyOf(days);
    terms = List.copyOf(terms);
    swaps = List.copyOf(swaps);
    mayTake = List.copyOf(mayTake);
  }

  /**
   * One person's time on the schedule.
   *
   * @param until the first day that is no longer in it
   * @param second whether this person is called only after the first
   */
  public record Term(
      String who, List<DayOfWeek> days, LocalDate from, LocalDate until, boolean second) {
    public Term {
      days = List.copyOf(days);
    }

    boolean covers(LocalDate day) {
      return days.contains(day.getDayOfWeek()) && !day.isBefore(from) && day.isBefore(until);
    }
  }

  /** Somebody who is first on call for one day, in the place of whoever has the term. */
  public record Swap(LocalDate day, String who) {}

  /**
   * A schedule in PagerDuty.
   *
   * @param named the entry of {@code systems}; absent for the only one that fits
   */
  public record InPagerDuty(String id, Optional<String> named) {
    List<NamedSystem> candidates(NamedSystems systems) {
      return systems.of(SystemKind.PAGERDUTY).stream()
          .filter(
              system -> system.has("api-key") && named.orElse(system.name()).equals(system.name()))
          .toList();
    }

    /**
     * The system to ask.
     *
     * @throws RunbookException if the process started with other systems than the reloaded file has
     */
    public NamedSystem system(NamedSystems systems) {
      List<NamedSystem> found = candidates(systems);
      if (found.size() != 1) {
        throw new RunbookException(RunbookError.TARGET_UNCONFIGURED, Text.of("on-call.no-system"));
      }
      return found.getFirst();
    }
  }

  OnCallSchedule with(OutsideShifts shifts) {
    return new OnCallSchedule(
        name, leader, zone, changesAt, days, terms, swaps, rotation, pagerDuty, mayTake, shifts);
  }

  /** Its key in tasuki.yml, for health and {@code doctor}. */
  public String part() {
    return "people.on-call." + name;
  }

  /** The group of who is on call. */
  public String group() {
    return "@duty:" + name;
  }

  /** The name of the group of backup responders. */
  public String backupGroup() {
    return group() + ":backup";
  }

  /**
   * Who is first on call: by a takeover, a swap, PagerDuty, a term or the rotation. In a gap the
   * second, and without one the leader. Never nobody.
   */
  public List<String> onCall(Instant now) {
    LocalDate day = dayOf(now);
    return Stream.of(
            covering(outside.takeovers().reversed(), now).stream().limit(1).toList(),
            swapped(day),
            covering(outside.paged(), now),
            serving(shiftOf(day), false),
            rotating(day),
            serving(shiftOf(day), true))
        .filter(people -> !people.isEmpty())
        .findFirst()
        .orElse(List.of(leader));
  }

  /** The second on call, and the leader. */
  public List<String> backup(Instant now) {
    List<String> first = onCall(now);
    return Stream.concat(
            serving(shiftOf(dayOf(now)), true).stream().filter(who -> !first.contains(who)),
            Stream.of(leader))
        .toList();
  }

  /** When somebody else is first on call; empty if not within the longest takeover. */
  public Optional<Instant> nextHandOver(Instant now) {
    LocalDate today = dayOf(now);
    Stream<Instant> byDay =
        today.datesUntil(today.plusDays(LONGEST_TAKEOVER.toDays() + 1)).map(this::beginOf);
    Stream<Instant> byShift =
        Stream.concat(outside.takeovers().stream(), outside.paged().stream())
            .flatMap(shift -> Stream.of(shift.from(), shift.until()));
    List<String> first = onCall(now);
    return Stream.concat(byDay, byShift)
        .filter(at -> at.isAfter(now) && !at.isAfter(now.plus(LONGEST_TAKEOVER)))
        .sorted()
        .filter(at -> !onCall(at).equals(first))
        .findFirst();
  }

  /** Where a takeover ends by default: at the next planned hand-over, or else with the day. */
  public Instant endOfShift(Instant from) {
    return with(new OutsideShifts(List.of(), outside.paged(), List.of(), List.of()))
        .nextHandOver(from)
        .orElseGet(() -> beginOf(dayOf(from).plusDays(1)));
  }

  /** Why the member who is on call may not be the one that the team expects. */
  public List<Text> problems(Instant now) {
    boolean settled =
        !covering(outside.takeovers(), now).isEmpty()
            || !swapped(dayOf(now)).isEmpty()
            || !covering(outside.paged(), now).isEmpty();
    if (pagerDuty.isEmpty() || settled) {
      return outside.unread();
    }
    String instead = String.join(", ", onCall(now));
    List<String> strangers = covering(outside.strangers(), now);
    Text gap =
        strangers.isEmpty()
            ? Text.of("on-call.pager-gap", pagerDuty.get().id(), instead)
            : Text.of("on-call.stranger", String.join(", ", strangers), instead);
    return Stream.concat(outside.unread().stream(), Stream.of(gap)).toList();
  }

  /** Whoever takes over gets the rights of the group, so it is not open to every member. */
  public boolean mayTake(String member, Map<String, Group> groups) {
    return planned().anyMatch(member::equals)
        || mayTake.contains(member)
        || mayTake.stream()
            .flatMap(group -> Stream.ofNullable(groups.get(group)))
            .anyMatch(group -> group.members().contains(member));
  }

  /** Everybody who is on call at some time, sorted. */
  List<String> everybody() {
    return Stream.concat(planned(), outside.takeovers().stream().map(Shift::who))
        .distinct()
        .sorted()
        .toList();
  }

  private Stream<String> planned() {
    return Stream.of(
            terms.stream().map(Term::who),
            swaps.stream().map(Swap::who),
            rotation.stream().flatMap(turns -> turns.members().stream()),
            outside.paged().stream().map(Shift::who),
            Stream.of(leader))
        .flatMap(Function.identity());
  }

  /**
   * A warning if within four weeks a day has nobody first on call, as when the on-call schedule
   * runs out.
   */
  public Optional<Problem> gapAhead(Instant now, Place place) {
    LocalDate today = dayOf(now);
    return today
        .datesUntil(today.plusWeeks(4))
        .filter(this::isGap)
        .findFirst()
        .map(day ->
            Problem.warning(
                    RunbookError.CONFIGURATION_INVALID,
                    place,
                    Text.of("on-call.gap-ahead", group(), day))
                .withHint(Text.of("on-call.gap.hint")));
  }

  boolean isGap(LocalDate day) {
    return days.contains(day.getDayOfWeek())
        && pagerDuty.isEmpty()
        && rotating(day).isEmpty()
        && swapped(day).isEmpty()
        && serving(day, false).isEmpty();
  }

  /** A swap of a day on which a shift begins holds for that whole shift. */
  private List<String> swapped(LocalDate day) {
    return Stream.of(day, shiftOf(day))
        .flatMap(one -> swaps.stream().filter(swap -> swap.day().equals(one)))
        .map(Swap::who)
        .limit(1)
        .toList();
  }

  private List<String> serving(LocalDate day, boolean second) {
    return terms.stream()
        .filter(term -> term.second() == second && term.covers(day))
        .map(Term::who)
        .distinct()
        .toList();
  }

  private List<String> rotating(LocalDate day) {
    return rotation.flatMap(turns -> turns.on(day)).stream().toList();
  }

  private static List<String> covering(List<Shift> shifts, Instant now) {
    return shifts.stream().filter(shift -> shift.covers(now)).map(Shift::who).distinct().toList();
  }

  /** By instants: when clocks go back, the time of the hand-over can pass twice. */
  private LocalDate dayOf(Instant now) {
    LocalDate day = LocalDate.ofInstant(now, zone);
    return now.isBefore(beginOf(day)) ? day.minusDays(1) : day;
  }

  private Instant beginOf(LocalDate day) {
    return day.atTime(changesAt).atZone(zone).toInstant();
  }

  private LocalDate shiftOf(LocalDate day) {
    return Stream.iterate(day, earlier -> earlier.minusDays(1))
        .limit(DayOfWeek.values().length)
        .filter(one -> days.contains(one.getDayOfWeek()))
        .findFirst()
        .orElse(day);
  }
}
