package dev.tasuki.starter.slack.dialog;

import dev.tasuki.protocol.oncall.OnCallView;
import dev.tasuki.protocol.oncall.ShiftRequest;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.type.MomentText;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** {@code on-call}: shows who is on call, takes over a shift, or gives it back. */
record OnCallDialog(RunService service, InstantSource clock) {
  SlackReply typed(PersonRequest visit, TypedCommand typed) {
    typed.allow("from", "until", "for", "reason");
    if (typed.words().isEmpty()) {
      return shown(visit, service.onCall(visit.person()));
    }
    if (typed.words().size() < 2
        || (typed.option("for").isPresent() && typed.option("until").isPresent())) {
      throw Declined.usage("dialog.typed.on-call");
    }
    Optional<Instant> from = typed.option("from").map(OnCallDialog::moment);
    Optional<Instant> until =
        typed
            .option("until")
            .map(OnCallDialog::moment)
            .or(() ->
                typed
                    .option("for")
                    .map(OnCallDialog::length)
                    .map(from.orElseGet(clock::instant)::plus));
    ShiftRequest request =
        new ShiftRequest(
            typed.subject().orElseThrow(),
            typed.words().get(1).toLowerCase(Locale.ROOT),
            from,
            until,
            typed.reason(2),
            visit.request().clickId());
    return shown(visit, List.of(service.shift(visit.person(), request)));
  }

  private static Instant moment(String typed) {
    return MomentText.parse(typed).orElseThrow(() -> Declined.usage("dialog.typed.on-call"));
  }

  private static Duration length(String typed) {
    return DurationText.parse(typed)
        .filter(length -> length.toDays() < 1_000)
        .orElseThrow(() -> Declined.usage("dialog.typed.on-call"));
  }

  private static SlackReply shown(PersonRequest visit, List<OnCallView> schedules) {
    List<Text> lines =
        schedules.isEmpty()
            ? List.of(Text.of("on-call.none"))
            : schedules.stream().flatMap(one -> one.lines().stream()).toList();
    return SlackReply.Said.of(
        lines.stream().map(line -> SlackText.said(line.in(visit.language()), 600)).toList(),
        List.of());
  }
}
