package dev.tasuki.diagnosis;

import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.FailingRequests;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How much of a log is read. A few logs are read a second time and further back, to find where
 * their errors begin.
 */
public record LogExtent(Read.LogEnd log, int lines, Duration age) {
  private static final int LINES = 10_000;
  private static final Duration AGE = Duration.ofHours(1);
  private static final int MOST_LINES = 200_000;
  private static final Duration GREATEST_AGE = Duration.ofHours(24);
  private static final int LOGS = 4;

  public static LogExtent first(Read.LogEnd log) {
    return new LogExtent(log, LINES, AGE);
  }

  /** The logs to read again: those of workloads that fail come first, then the nearest. */
  public static List<LogExtent> further(Snapshot snapshot) {
    Situation situation = new Situation(snapshot);
    return situation.path().stream()
        .sorted(Comparator.comparing(one -> failures(situation, one).findAny().isEmpty()))
        .flatMap(one -> one.ready().stream().flatMap(pod -> further(situation, one, pod)))
        .limit(LOGS)
        .toList();
  }

  private static Stream<LogExtent> further(Situation situation, Workload workload, Pod pod) {
    return pod.containers().stream()
        .flatMap(one -> further(situation, workload, pod, one).stream());
  }

  private static Optional<LogExtent> further(
      Situation situation, Workload workload, Pod pod, Container container) {
    List<LogEvent> log = situation.cluster().log(pod, container, false);
    Optional<Instant> cut = cutAt(situation, pod, container);
    Instant from = cut.orElse(situation.now().minus(AGE));
    boolean beganEarlier =
        container.started().isBefore(from)
            && failures(situation, workload)
                .filter(one -> !one.surged() && one.since().isBefore(from.plusSeconds(120)))
                .anyMatch(log::contains);
    return beganEarlier || cut.isPresent()
        ? Optional.of(
            new LogExtent(pod.log(container, false), MOST_LINES, beganEarlier ? GREATEST_AGE : AGE))
        : Optional.empty();
  }

  private static Stream<LogEvent> failures(Situation situation, Workload workload) {
    return Stream.concat(
        situation.traffic().failing(workload).stream().map(FailingRequests::event),
        situation.errors(workload).stream()
            .filter(_ -> situation.mayDoHarm(workload))
            .map(ErrorLine::event));
  }

  /** The time before which a log of the workload had too many lines to read. */
  static Optional<Instant> cutAt(Situation situation, Workload workload) {
    return workload.ready().stream()
        .flatMap(
            pod -> pod.containers().stream().flatMap(one -> cutAt(situation, pod, one).stream()))
        .max(Comparator.naturalOrder());
  }

  private static Optional<Instant> cutAt(Situation situation, Pod pod, Container container) {
    return situation.cluster().log(pod, container, false, LogEvent.Role.CUT).stream()
        .map(LogEvent::at)
        .findFirst();
  }
}
