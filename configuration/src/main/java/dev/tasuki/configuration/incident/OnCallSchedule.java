package dev.tasuki.configuration.incident;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Who is on call when. A shift begins on each of {@code days} and lasts until the next one begins,
 * so that nights and weekends have somebody too.
 *
 * @param leader stands behind everybody, and has no term
 * @param days on which a shift begins; at least one
 */
public record OnCallSchedule(
    String name,
    String leader,
    ZoneId zone,
    LocalTime changesAt,
    List<DayOfWeek> days,
    List<Term> terms,
    List<Swap> swaps) {
  public OnCallSchedule {
    days = List.copyOf(days);
    terms = List.copyOf(terms);
    swaps = List.copyOf(swaps);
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

  /** The group of who is on call. */
  public String group() {
    return "@duty:" + name;
  }

  /** The group of those who stand behind. */
  public String backupGroup() {
    return group() + ":backup";
  }

  /** Who is first on call; in a gap the second, and without one the leader. Never nobody. */
  public List<String> onDuty(Instant now) {
    LocalDate day = dayOf(now);
    List<String> swapped = swapped(day);
    return Stream.of(swapped, serving(shiftOf(day), false), serving(shiftOf(day), true))
        .filter(people -> !people.isEmpty())
        .findFirst()
        .orElse(List.of(leader));
  }

  /** The second on call, and the leader. */
  public List<String> backup(Instant now) {
    List<String> first = onDuty(now);
    return Stream.concat(
            serving(shiftOf(dayOf(now)), true).stream().filter(who -> !first.contains(who)),
            Stream.of(leader))
        .toList();
  }

  /** Everybody who is on call at some time, sorted. */
  List<String> everybody() {
    return Stream.of(
            terms.stream().map(Term::who), swaps.stream().map(Swap::who), Stream.of(leader))
        .flatMap(Function.identity())
        .distinct()
        .sorted()
        .toList();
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
        .map(
            day ->
                Problem.warning(
                        RunbookError.CONFIGURATION_INVALID,
                        place,
                        "nobody is primary on call for %s on %s".formatted(group(), day))
                    .withHint("add a term; until then the secondary or the leader is paged"));
  }

  boolean isGap(LocalDate day) {
    return days.contains(day.getDayOfWeek())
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

  private LocalDate dayOf(Instant now) {
    LocalDateTime local = LocalDateTime.ofInstant(now, zone);
    return local.toLocalDate().minusDays(local.toLocalTime().isBefore(changesAt) ? 1 : 0);
  }

  private LocalDate shiftOf(LocalDate day) {
    return Stream.iterate(day, earlier -> earlier.minusDays(1))
        .limit(DayOfWeek.values().length)
        .filter(one -> days.contains(one.getDayOfWeek()))
        .findFirst()
        .orElse(day);
  }
}
