package dev.tasuki.configuration.policy;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import java.util.Optional;

/**
 * Members who are on call in turn, without end. Turns are counted in calendar days, so daylight
 * saving never moves the time of a hand-over.
 *
 * @param from the first day of the first member's turn, which is short if that is no hand-over day
 * @param weeks of each turn
 */
public record Rotation(List<String> members, LocalDate from, DayOfWeek handsOverOn, int weeks) {
  public Rotation {
    members = List.copyOf(members);
  }

  Optional<String> on(LocalDate day) {
    if (day.isBefore(from) || members.isEmpty()) {
      return Optional.empty();
    }
    LocalDate first = from.with(TemporalAdjusters.previousOrSame(handsOverOn));
    long turn = ChronoUnit.WEEKS.between(first, day) / weeks;
    return Optional.of(members.get(Math.floorMod(turn, members.size())));
  }
}
