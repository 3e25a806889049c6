package dev.tasuki.configuration.policy;

import dev.tasuki.runs.oncall.Shift;
import dev.tasuki.values.message.Text;
import java.util.List;

/**
 * The shifts of one on-call schedule that tasuki.yml does not have.
 *
 * @param takeovers oldest first
 * @param paged those of PagerDuty whose user is a member
 * @param strangers the other ones, by the user's name in PagerDuty
 * @param unread why these may be out of date
 */
public record OutsideShifts(
    List<Shift> takeovers, List<Shift> paged, List<Shift> strangers, List<Text> unread) {
  static final OutsideShifts NONE = new OutsideShifts(List.of(), List.of(), List.of(), List.of());

  public OutsideShifts {
    takeovers = List.copyOf(takeovers);
    paged = List.copyOf(paged);
    strangers = List.copyOf(strangers);
    unread = List.copyOf(unread);
  }
}
