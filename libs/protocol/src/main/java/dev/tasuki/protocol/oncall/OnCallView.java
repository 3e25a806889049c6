package dev.tasuki.protocol.oncall;

import dev.tasuki.configuration.policy.OnCallSchedule;
import dev.tasuki.runs.oncall.Shift;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Who is on call in one schedule.
 *
 * @param until the next hand-over; absent if there is none in the next two weeks
 * @param takeovers those that are not over, oldest first
 * @param problemTexts why the wrong member may be on call
 */
public record OnCallView(
    String schedule,
    List<String> primary,
    List<String> backup,
    Optional<Instant> until,
    List<Shift> takeovers,
    @WithEnglish("problems") List<Text> problemTexts) {
  public OnCallView {
    primary = List.copyOf(primary);
    backup = List.copyOf(backup);
    takeovers = List.copyOf(takeovers);
    problemTexts = List.copyOf(problemTexts);
  }

  public static OnCallView of(OnCallSchedule schedule, Instant now) {
    return new OnCallView(
        schedule.name(),
        schedule.onCall(now),
        schedule.backup(now),
        schedule.nextHandOver(now),
        schedule.outside().takeovers().stream().filter(one -> one.until().isAfter(now)).toList(),
        schedule.problems(now));
  }

  /** For a terminal or Slack: who is on call, and then a line for each takeover and problem. */
  public List<Text> lines() {
    String first = String.join(", ", primary);
    String behind = String.join(", ", backup);
    List<Text> lines = new ArrayList<>();
    lines.add(
        until
            .map(end -> Text.of("on-call.now-until", schedule, first, end, behind))
            .orElseGet(() -> Text.of("on-call.now", schedule, first, behind)));
    takeovers.forEach(
        one -> lines.add(Text.of("on-call.takeover", one.who(), one.from(), one.until())));
    lines.addAll(problemTexts);
    return lines;
  }
}
