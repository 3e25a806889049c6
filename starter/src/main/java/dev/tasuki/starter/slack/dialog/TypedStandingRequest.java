package dev.tasuki.starter.slack.dialog;

import dev.tasuki.protocol.api.StandingRequest;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.type.MomentText;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads {@code /runbook standing request}, which has the options of the terminal's command. */
record TypedStandingRequest(TypedCommand typed) {
  private static final List<String> OPTIONS =
      List.of(
          "target",
          "integration",
          "alert",
          "allow",
          "input",
          "accept-loss",
          "most-objects",
          "per-day",
          "until",
          "reason");

  StandingRequest read(String clickId, ZonedDateTime now) {
    typed.allow(
        Stream.concat(
                OPTIONS.stream(),
                typed.named().keySet().stream().filter(name -> name.matches("(allow|input)\\..+")))
            .toArray(String[]::new));
    // A stray word may be the rest of a bound, so it is not taken for the reason.
    if (typed.words().size() != 2) {
      throw StatusDialog.usage(typed);
    }
    return new StandingRequest(
        StandingDialog.subject(typed),
        typed.option("target"),
        typed.option("integration"),
        typed.option("alert"),
        bounds("allow"),
        bounds("input"),
        typed.option("accept-loss").map(kinds -> List.of(kinds.split(",", -1))).orElse(List.of()),
        typed.option("most-objects").map(TypedStandingRequest::number),
        typed.option("per-day").map(TypedStandingRequest::number),
        typed.option("until").map(text -> end(text, now)),
        typed.reason(2),
        clickId);
  }

  private SortedMap<String, String> bounds(String option) {
    if (typed.option(option).isPresent()) {
      throw Declined.usage("dialog.standing.bound", option);
    }
    String prefix = option + ".";
    SortedMap<String, String> bounds = new TreeMap<>();
    typed
        .named()
        .forEach((name, bound) -> {
          if (name.startsWith(prefix)) {
            bounds.put(name.substring(prefix.length()), bound);
          }
        });
    return bounds;
  }

  private static int number(String text) {
    if (!text.matches("[0-9]{1,9}")) {
      throw Declined.usage("dialog.standing.number", text);
    }
    return Integer.parseInt(text);
  }

  /** A date means the end of that day. */
  private static Instant end(String text, ZonedDateTime now) {
    try {
      return DurationText.parse(text)
          .map(now.toInstant()::plus)
          .or(() -> MomentText.parse(text))
          .orElseGet(
              () -> LocalDate.parse(text).atTime(23, 59, 59).atZone(now.getZone()).toInstant());
    } catch (DateTimeException e) {
      throw Declined.usage("dialog.standing.until", text);
    }
  }
}
