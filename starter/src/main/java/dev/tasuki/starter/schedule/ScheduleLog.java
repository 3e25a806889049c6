package dev.tasuki.starter.schedule;

import dev.tasuki.protocol.api.ScheduleResult;
import dev.tasuki.runbook.definition.Schedule;
import dev.tasuki.runbook.trigger.ScheduleTimes;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The last results of a schedule, and what its owner has been told. A report that is repeated or
 * overtaken changes nothing, so every starter may report what it sees.
 *
 * @param results the newest first
 * @param expectedFrom when the schedule was first seen, resumed or given other times
 */
public record ScheduleLog(
    List<ScheduleResult> results,
    Optional<Instant> lastSuccess,
    Problems problems,
    Optional<ScheduleObservation> observed,
    Instant expectedFrom) {

  static final int KEPT = 10;
  static final ScheduleLog EMPTY =
      new ScheduleLog(List.of(), Optional.empty(), Problems.NONE, Optional.empty(), Instant.EPOCH);

  public ScheduleLog {
    results = List.copyOf(results);
  }

  /**
   * What has gone wrong since the last recovery.
   *
   * @param starts how many have needed attention
   * @param runs the last that were counted, since a run can be held twice and then fail
   * @param told the first result of each state
   */
  public record Problems(
      Optional<ScheduleResult> latest, long starts, List<String> runs, List<ScheduleResult> told) {
    static final Problems NONE = new Problems(Optional.empty(), 0, List.of(), List.of());

    public Problems {
      runs = List.copyOf(runs);
      told = List.copyOf(told);
    }

    private Problems with(ScheduleResult result) {
      if (result.needsAttention()) {
        return new Problems(
                Optional.of(result),
                result.run().filter(runs::contains).isPresent() ? starts : starts + result.count(),
                Stream.concat(result.run().stream(), runs.stream()).distinct().limit(KEPT).toList(),
                told)
            .telling(result);
      }
      // Otherwise a run that always outlasts its interval would be announced twice each time.
      boolean overtaken =
          Stream.concat(latest.stream(), told.stream())
              .anyMatch(it -> it.at().isAfter(result.at()));
      return result.succeeded() && !overtaken ? NONE : this;
    }

    private Problems telling(ScheduleResult result) {
      if (told.stream().anyMatch(it -> it.state().equals(result.state()))) {
        return this;
      }
      return new Problems(
          latest, starts, runs, Stream.concat(told.stream(), Stream.of(result)).toList());
    }
  }

  /** Whether it would change anything. An open run that has left the list counts at its end. */
  boolean isNews(ScheduleResult result) {
    Optional<ScheduleResult> known = results.stream().filter(it -> sameStart(it, result)).findAny();
    if (known.isPresent()) {
      return known.get().open() && !known.get().state().equals(result.state());
    }
    return !result.open() || results.size() < KEPT || result.at().isAfter(results.getLast().at());
  }

  private static boolean sameStart(ScheduleResult one, ScheduleResult other) {
    return one.run().equals(other.run()) && (one.run().isPresent() || one.at().equals(other.at()));
  }

  ScheduleLog with(ScheduleResult result) {
    return isNews(result) ? add(result) : this;
  }

  ScheduleLog with(ScheduleObservation now) {
    if (observed.filter(before -> now.isBehind(before) || now.repeats(before)).isPresent()) {
      return this;
    }
    Problems told =
        now.refusal()
            .map(why ->
                problems.telling(
                    new ScheduleResult(
                        now.at(), ScheduleResult.NOT_STARTED, Optional.empty(), 1, why)))
            .orElse(problems);
    Instant from = observed.filter(now::expectsSameStarts).isPresent() ? expectedFrom : now.at();
    // What Temporal counted before the first look may be months old.
    ScheduleObservation before =
        observed.filter(it -> it.created().equals(now.created())).orElse(now);
    return new ScheduleLog(results, lastSuccess, told, Optional.of(now), from)
        .withoutRun(
            now.at(),
            ScheduleResult.MISSED,
            now.missed() - before.missed(),
            Text.of("scheduled.missed"))
        .withoutRun(
            now.at(),
            ScheduleResult.SKIPPED,
            now.skipped() - before.skipped(),
            Text.of("scheduled.skipped"));
  }

  private ScheduleLog withoutRun(Instant at, String state, long count, Text why) {
    return count > 0 ? add(new ScheduleResult(at, state, Optional.empty(), count, why)) : this;
  }

  private ScheduleLog add(ScheduleResult result) {
    List<ScheduleResult> all = new ArrayList<>(results);
    long count = result.count();
    if (result.run().isPresent()) {
      all.removeIf(it -> sameStart(it, result));
    } else if (!all.isEmpty() && all.getFirst().state().equals(result.state())) {
      count += all.removeFirst().count();
    }
    all.addFirst(
        new ScheduleResult(result.at(), result.state(), result.run(), count, result.messageText()));
    all.sort(Comparator.comparing(ScheduleResult::at).reversed());
    boolean newSuccess = result.succeeded() && lastSuccess.filter(result.at()::isBefore).isEmpty();
    return new ScheduleLog(
        all.stream().limit(KEPT).toList(),
        newSuccess ? Optional.of(result.at()) : lastSuccess,
        problems.with(result),
        observed,
        expectedFrom);
  }

  /** The problems of a new kind, or the success that has ended them. */
  List<ScheduleResult> toAnnounceSince(ScheduleLog before) {
    List<ScheduleResult> earlier = before.problems.told();
    if (problems.told().isEmpty() && !earlier.isEmpty()) {
      return results.stream().filter(ScheduleResult::succeeded).limit(1).toList();
    }
    return problems.told().stream().skip(earlier.size()).toList();
  }

  List<String> openRuns() {
    return results.stream().filter(ScheduleResult::open).flatMap(it -> it.run().stream()).toList();
  }

  /** A schedule that can start nothing has at least one, and a paused one has none. */
  long failures() {
    if (observed.flatMap(ScheduleObservation::refusal).isPresent()) {
      return Math.max(1, problems.starts());
    }
    return paused() ? 0 : problems.starts();
  }

  /** How long ago the first start after the last success had to begin, whatever came of it. */
  Duration overdue(Schedule when, Instant now) {
    if (paused()) {
      return Duration.ZERO;
    }
    return ScheduleTimes.of(when)
        .next(lastSuccess.filter(expectedFrom::isBefore).orElse(expectedFrom))
        .map(due -> Duration.between(due, now).minus(when.jitter().orElse(Duration.ZERO)))
        .filter(Duration::isPositive)
        .orElse(Duration.ZERO);
  }

  private boolean paused() {
    return observed.filter(ScheduleObservation::paused).isPresent();
  }
}
