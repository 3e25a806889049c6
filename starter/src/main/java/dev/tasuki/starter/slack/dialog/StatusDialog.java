package dev.tasuki.starter.slack.dialog;

import dev.tasuki.protocol.api.CloseRequest;
import dev.tasuki.protocol.api.FreezeRequest;
import dev.tasuki.protocol.api.ScheduleRequest;
import dev.tasuki.protocol.api.TakeRequest;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.slack.blockkit.Lines;
import dev.tasuki.starter.slack.status.StatusLines;
import dev.tasuki.starter.status.StatusService;
import dev.tasuki.values.type.MomentText;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** The typed commands about freezes, breakers, locks, schedules and received alerts. */
record StatusDialog(StatusService service) {
  private static final int MOST_LINES = 25;
  private static final String REASON = "reason";
  private static final String TARGET = "target";

  /** The word of the order, and the name of what it is about. */
  private static final int WORDS = 2;

  SlackReply freezes(PersonRequest visit, TypedCommand typed) {
    return list(visit, typed, 0, lines -> lines.switches(service.switches(visit.person())));
  }

  SlackReply breakers(PersonRequest visit, TypedCommand typed) {
    return list(visit, typed, 0, lines -> lines.breakers(service.breakers(visit.person())));
  }

  SlackReply schedules(PersonRequest visit, TypedCommand typed) {
    return list(visit, typed, 0, lines -> lines.schedules(service.schedules(visit.person())));
  }

  SlackReply readiness(PersonRequest visit, TypedCommand typed) {
    return list(visit, typed, 1, lines -> lines.readiness(service.readiness(visit.person())));
  }

  SlackReply alerts(PersonRequest visit, TypedCommand typed) {
    return list(visit, typed, 0, lines -> lines.alerts(service.alerts(visit.person()).toList()));
  }

  SlackReply declare(PersonRequest visit, TypedCommand typed) {
    typed.allow(REASON, TARGET, "environment", "until", "approver");
    // A target without its option must not be taken for the reason: everything would be frozen.
    if (typed.words().size() > WORDS) {
      throw usage(typed);
    }
    Optional<Instant> until =
        typed.option("until").map(text -> MomentText.parse(text).orElseThrow(() -> usage(typed)));
    return visit.said(
        service.freeze(
            visit.person(),
            new FreezeRequest(
                "declare",
                name(typed),
                names(typed, TARGET),
                names(typed, "environment"),
                until,
                names(typed, "approver"),
                reason(UserCommand.DECLARE_FREEZE, typed),
                visit.request().clickId())));
  }

  SlackReply lift(PersonRequest visit, TypedCommand typed) {
    typed.allow(REASON);
    return visit.said(
        service.freeze(
            visit.person(),
            new FreezeRequest(
                "lift",
                name(typed),
                List.of(),
                List.of(),
                Optional.empty(),
                List.of(),
                reason(UserCommand.LIFT_FREEZE, typed),
                visit.request().clickId())));
  }

  SlackReply close(PersonRequest visit, TypedCommand typed) {
    typed.allow(REASON, TARGET);
    String target = typed.option(TARGET).orElseThrow(() -> usage(typed));
    return visit.said(
        service.close(
            visit.person(),
            new CloseRequest(
                name(typed).toLowerCase(Locale.ROOT),
                target.toLowerCase(Locale.ROOT),
                reason(UserCommand.CLOSE_BREAKER, typed),
                visit.request().clickId())));
  }

  SlackReply take(PersonRequest visit, TypedCommand typed) {
    typed.allow(REASON);
    return visit.said(
        service.take(
            visit.person(),
            new TakeRequest(
                name(typed), reason(UserCommand.TAKE_LOCK, typed), visit.request().clickId())));
  }

  SlackReply pause(PersonRequest visit, TypedCommand typed) {
    return schedule(visit, typed, UserCommand.PAUSE_SCHEDULE);
  }

  SlackReply resume(PersonRequest visit, TypedCommand typed) {
    return schedule(visit, typed, UserCommand.RESUME_SCHEDULE);
  }

  private SlackReply schedule(PersonRequest visit, TypedCommand typed, UserCommand command) {
    typed.allow(REASON);
    return visit.said(
        service.pause(
            visit.person(),
            new ScheduleRequest(
                name(typed), command == UserCommand.PAUSE_SCHEDULE, reason(command, typed))));
  }

  /** A further word is refused, because it may be a mistyped order. */
  private static SlackReply list(
      PersonRequest visit,
      TypedCommand typed,
      int words,
      Function<StatusLines, List<String>> lines) {
    typed.allow();
    if (typed.words().size() > words) {
      throw usage(typed);
    }
    return SlackReply.Said.of(
        Lines.first(lines.apply(new StatusLines(visit.language())), MOST_LINES, visit.language()),
        List.of());
  }

  private static String name(TypedCommand typed) {
    if (typed.words().size() < WORDS) {
      throw usage(typed);
    }
    return typed.words().get(1);
  }

  /** An empty option gives one empty name, which the service refuses; it never means everything. */
  private static List<String> names(TypedCommand typed, String option) {
    return typed.option(option).map(names -> List.of(names.split(",", -1))).orElse(List.of());
  }

  private static String reason(UserCommand command, TypedCommand typed) {
    String reason = typed.reason(WORDS);
    if (command.needsReason() && reason.isEmpty()) {
      throw usage(typed);
    }
    return reason;
  }

  static Declined usage(TypedCommand typed) {
    return Declined.usage("dialog.typed." + typed.verb());
  }
}
