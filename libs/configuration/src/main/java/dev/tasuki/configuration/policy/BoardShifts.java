package dev.tasuki.configuration.policy;

import dev.tasuki.runs.oncall.OnCallBoard;
import dev.tasuki.runs.oncall.PagerShifts;
import dev.tasuki.runs.oncall.Shift;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Adds the takeovers and the PagerDuty shifts of the on-call board to the schedules. */
public final class BoardShifts {
  private BoardShifts() {}

  /**
   * The members of a file, with their schedules following the board.
   *
   * @param board whose orders are verified
   * @param outage why the board may be out of date
   */
  public static People apply(People written, OnCallBoard board, Optional<Text> outage) {
    SortedMap<String, OnCallSchedule> schedules = new TreeMap<>();
    SortedMap<String, Group> groups = new TreeMap<>(written.groups());
    for (OnCallSchedule one : written.duty().values()) {
      OnCallSchedule next = one.with(of(one, written, board, outage));
      schedules.put(next.name(), next);
      groups.computeIfPresent(
          next.group(),
          (name, group) ->
              new Group(
                  name, next.everybody(), group.escalatesTo(), group.pager(), group.slackGroup()));
    }
    return new People(written.members(), groups, written.roles(), schedules);
  }

  private static OutsideShifts of(
      OnCallSchedule schedule, People people, OnCallBoard board, Optional<Text> outage) {
    List<Shift> paged = new ArrayList<>();
    List<Shift> strangers = new ArrayList<>();
    List<Text> unread = new ArrayList<>(outage.stream().toList());
    for (OnCallSchedule.InPagerDuty source : schedule.pagerDuty().stream().toList()) {
      PagerShifts read =
          board
              .pager(source.id())
              .orElseGet(() ->
                  new PagerShifts(source.id(), List.of(), Optional.of(Text.of("on-call.not-yet"))));
      read.failureText()
          .ifPresent(why -> unread.add(Text.of("on-call.pager-unread", source.id(), why)));
      for (PagerShifts.Entry entry : read.entries()) {
        Optional<String> member = memberOf(entry, people);
        (member.isPresent() ? paged : strangers)
            .add(new Shift(member.orElse(entry.name()), entry.from(), entry.until()));
      }
    }
    // PagerDuty's shifts are only known for a few days, so the right to take over, which may have
    // come from them, is not checked again.
    List<Shift> takeovers =
        board.takeovers(schedule.name()).stream()
            .filter(shift -> people.members().containsKey(shift.who()))
            .filter(shift ->
                schedule.pagerDuty().isPresent() || schedule.mayTake(shift.who(), people.groups()))
            .toList();
    return new OutsideShifts(takeovers, paged, strangers, unread);
  }

  /** The one member who has the user's mail address. */
  public static Optional<String> memberOf(PagerShifts.Entry entry, People people) {
    List<String> names =
        people.members().values().stream()
            .filter(one ->
                one.contact().mail().map(PagerShifts::digestOf).equals(Optional.of(entry.mail())))
            .map(Member::name)
            .toList();
    return names.stream().filter(_ -> names.size() == 1).findFirst();
  }
}
