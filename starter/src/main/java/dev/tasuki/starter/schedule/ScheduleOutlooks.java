package dev.tasuki.starter.schedule;

import dev.tasuki.protocol.api.ScheduleResult;
import dev.tasuki.protocol.api.ScheduleSummary.Outlook;
import dev.tasuki.runbook.definition.Schedule.Overlap;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.starter.run.RunStart;
import dev.tasuki.starter.standing.StandingForecasts.Forecast;
import dev.tasuki.starter.standing.StandingForecasts.Kind;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Says whether an open run is in the way of the next start, and whether that needs a person. */
record ScheduleOutlooks(BiFunction<RunStart, Instant, Forecast> forecasts, Instant now) {
  Optional<Outlook> of(WantedSchedule schedule, ScheduleLog log) {
    Optional<Instant> next = schedule.run().flatMap(_ -> schedule.times().next(now));
    if (next.isEmpty()) {
      return Optional.empty();
    }
    Forecast forecast = forecasts.apply(schedule.run().orElseThrow().apply(next.get()), next.get());
    Optional<Text> blocked = blocked(schedule.when().overlap().orElse(Overlap.SKIP), log);
    Text says =
        Text.join(
            " ",
            Stream.of(blocked.orElse(Text.EMPTY), forecast.says())
                .filter(it -> !it.isEmpty())
                .toList());
    boolean needsAttention =
        forecast.kind() == Kind.UNCOVERED
            || (forecast.kind() == Kind.COVERED && blocked.isPresent());
    return says.english().isEmpty()
        ? Optional.empty()
        : Optional.of(new Outlook(needsAttention, says));
  }

  /** A run that is merely under way is expected to end in time. */
  static Optional<Text> blocked(Overlap overlap, ScheduleLog log) {
    String key = overlap == Overlap.SKIP ? "scheduled.will-skip" : "scheduled.will-wait";
    return log.results().stream()
        .filter(ScheduleResult::open)
        .filter(it -> overlap != Overlap.ALLOW && !it.state().equals(RunState.RUNNING.word()))
        .findFirst()
        .map(it -> Text.of(key, it.run().orElse(""), it.inWords()));
  }
}
