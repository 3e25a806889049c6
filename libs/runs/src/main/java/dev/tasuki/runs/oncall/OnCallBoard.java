package dev.tasuki.runs.oncall;

import dev.tasuki.runs.signed.Signed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What all workers and starters know of on-call schedules beyond tasuki.yml. */
public record OnCallBoard(List<Signed<ShiftRecord>> orders, List<PagerShifts> pagers) {
  public static final OnCallBoard EMPTY = new OnCallBoard(List.of(), List.of());

  /** A worker judges an approval by who was on call when it was given, up to a day later. */
  public static final Duration KEPT = Duration.ofDays(2);

  public OnCallBoard {
    orders = List.copyOf(orders);
    pagers = List.copyOf(pagers);
  }

  /** Whether this person has sent this order before. */
  public boolean has(String person, String clickId) {
    return orders.stream()
        .map(Signed::body)
        .anyMatch(one -> one.clickId().equals(clickId) && one.person().name().equals(person));
  }

  /** With one more order, and without those that no longer matter. */
  public OnCallBoard with(Signed<ShiftRecord> order, Instant now) {
    Stream<Signed<ShiftRecord>> kept =
        orders.stream().filter(one -> one.body().until().plus(KEPT).isAfter(now));
    return new OnCallBoard(Stream.concat(kept, Stream.of(order)).toList(), pagers);
  }

  /** Oldest first; where two overlap, the later one counts. One that was given back ends then. */
  public List<Shift> takeovers(String schedule) {
    List<Shift> shifts = new ArrayList<>();
    // By their signed times, so that an old order that is sent again overrides no later one.
    orders.stream()
        .map(Signed::body)
        .filter(order -> order.schedule().equals(schedule))
        .sorted(Comparator.comparing(ShiftRecord::at))
        .forEach(order -> {
          if (order.taken()) {
            order.holders().forEach(who -> shifts.add(new Shift(who, order.from(), order.until())));
          } else {
            shifts.replaceAll(shift -> endedBy(order, shift));
          }
        });
    return shifts.stream().filter(shift -> shift.from().isBefore(shift.until())).toList();
  }

  private static Shift endedBy(ShiftRecord order, Shift shift) {
    return order.holders().contains(shift.who()) && shift.until().isAfter(order.from())
        ? new Shift(shift.who(), shift.from(), order.from())
        : shift;
  }

  public Optional<PagerShifts> pager(String id) {
    return pagers.stream().filter(one -> one.id().equals(id)).findFirst();
  }
}
