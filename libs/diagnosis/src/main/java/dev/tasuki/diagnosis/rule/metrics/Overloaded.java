package dev.tasuki.diagnosis.rule.metrics;

import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.metrics.Rise;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Requests queue in front of a workload, because all its workers are busy. Its own latency leaves
 * that wait out, so it shows only in the calls and probes that time out.
 */
final class Overloaded {
  /** A pod that is not Ready works off its queue and comes back, so the failures pause. */
  private static final Duration PAUSE = Duration.ofSeconds(150);

  /** The longest that a call or a probe commonly waits before it fails. */
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final Pattern LATE = Pattern.compile("(?i)timeout|timed out|deadline exceeded");

  private record Timeouts(Strain strain, Text text) {
    Timeouts(Instant since, Instant until, Text text) {
      this(new Strain(since, until, TIMEOUT), text);
    }
  }

  private Overloaded() {}

  /**
   * Gives no cause if a rise of latency shows where the time goes, or if the errors of its callers
   * are explained.
   */
  static Optional<Suspect> check(
      SnapshotMetrics measured, Workload workload, Predicate<Workload> explained) {
    if (measured.graph().withAllCallees(workload).stream()
        .anyMatch(one -> measured.slow(one).isPresent())) {
      return Optional.empty();
    }
    Situation situation = measured.situation();
    List<Timeouts> timeouts =
        Stream.concat(
                measured.graph().callers(workload).stream()
                    .filter(explained.negate())
                    .flatMap(caller -> ofCalls(situation, caller, workload)),
                workload.live().stream().flatMap(pod -> ofProbes(situation, pod)).limit(1))
            .filter(one ->
                situation.within(PAUSE, one.strain().until())
                    && !followsAChange(measured, workload, one.strain()))
            .toList();
    return timeouts.stream()
        .flatMap(one -> MoreTraffic.before(measured, workload, one.strain()).stream())
        .findFirst()
        .map(more -> suspect(measured, workload, more, timeouts));
  }

  private static Suspect suspect(
      SnapshotMetrics measured, Workload workload, Rise more, List<Timeouts> timeouts) {
    // Its own latency includes that of all that it calls.
    boolean queues = measured.isFast(workload, more);
    Suspect suspect =
        MoreTraffic.suspect(
                measured, workload, more, !queues && MoreTraffic.mayWait(measured, workload, more))
            .reason("queue");
    timeouts.forEach(one -> suspect.because(one.text()));
    if (queues) {
      suspect.because(Text.of("diagnosis.traffic-queue", workload));
    }
    return MetricRules.fixIfItGoesOn(suspect, more);
  }

  private static Stream<Timeouts> ofCalls(Situation situation, Workload caller, Workload called) {
    List<ErrorLine> late =
        situation.calls(caller).stream()
            .filter(call -> situation.backends(call).contains(called))
            .flatMap(call -> call.errors().stream())
            .filter(error -> error.kind() == ErrorKind.TIMEOUT && error.event().surged())
            .toList();
    if (ErrorLine.count(late) < ErrorLine.TELLING) {
      return Stream.empty();
    }
    return Stream.of(
        new Timeouts(
            late.stream().map(ErrorLine::since).min(Comparator.naturalOrder()).orElseThrow(),
            ApiFields.latest(late.stream().map(ErrorLine::at)),
            Phrases.logs(caller, ErrorLine.mostTelling(late).orElseThrow())));
  }

  /** Probe timeouts count only if they made the pod lose its readiness. */
  private static Stream<Timeouts> ofProbes(Situation situation, Pod pod) {
    return situation
        .cluster()
        .events(pod.resource())
        .filter(event -> event.is("Unhealthy") && LATE.matcher(event.message()).find())
        .filter(event -> event.resource().number("/count") >= ErrorLine.TELLING)
        .map(event ->
            new Timeouts(
                ApiFields.time(event.resource().at("/firstTimestamp")),
                event.at(),
                Text.of("diagnosis.kubelet", Phrases.quoted(event.message()))))
        .filter(one -> !pod.ready() || pod.readySince().isAfter(one.strain().since()));
  }

  /** Whether a release or a pod start explains the timeouts, or pods have been added since. */
  private static boolean followsAChange(
      SnapshotMetrics measured, Workload workload, Strain strain) {
    return workload.lastStart().plus(SnapshotMetrics.WARM_UP).isAfter(strain.until())
        || measured
            .releaseBefore(workload, strain.since(), strain.blur().plusMinutes(3))
            .isPresent();
  }
}
