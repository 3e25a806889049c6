package dev.tasuki.diagnosis.path;

import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The requests of one route that a workload answers with one failing status. */
public record FailingRequests(Workload workload, LogEvent event, LogEvent.Answers answers) {
  public static long count(List<FailingRequests> failures) {
    return failures.stream().mapToLong(one -> one.event().count()).sum();
  }

  /** With the same failures of another replica. */
  FailingRequests plus(FailingRequests other) {
    LogEvent.Answers sum =
        new LogEvent.Answers(
            answers.route(),
            answers.status(),
            answers.servedBefore() + other.answers.servedBefore(),
            answers.servedMeanwhile() + other.answers.servedMeanwhile(),
            answers.servedAfter() + other.answers.servedAfter());
    LogEvent first = since().isAfter(other.since()) ? other.event : event;
    Instant last = event.at().isAfter(other.event.at()) ? event.at() : other.event.at();
    return new FailingRequests(
        workload,
        new LogEvent(
            last,
            first.text(),
            "",
            first.level(),
            first.since(),
            event.count() + other.event.count(),
            first.surged(),
            Optional.of(sum)),
        sum);
  }

  /** Its log shows the time before they began. */
  public boolean areNew() {
    return event.surged() || answers.servedBefore() > 0;
  }

  public Instant since() {
    return event.since();
  }

  /** With those of the same route that have succeeded since. */
  public long outOf() {
    return event.count() + answers.servedMeanwhile() + answers.servedAfter();
  }

  /** Their outage has ended, but the route has failed once or twice since. */
  boolean failedAgain() {
    return answers.recovered().filter(end -> !event.at().isBefore(end)).isPresent();
  }

  boolean succeedAgain() {
    return answers.succeedAgain(event.count());
  }

  /** Whether the route has succeeded at all since they began. */
  boolean hasSucceeded() {
    return outOf() > event.count();
  }
}
