package dev.tasuki.diagnosis.rule;

import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.FailingRequests;
import dev.tasuki.diagnosis.path.PodHealth;
import dev.tasuki.diagnosis.path.Refusal;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The failures that a suspect has to explain: those of its workload and of whatever calls that.
 *
 * @param pods those that fail, unless the suspect rests on the errors of other pods
 * @param errors those on which it rests
 */
record Signs(
    Situation situation,
    Suspect suspect,
    List<Pod> pods,
    List<FailingRequests> requests,
    List<ErrorLine> errors) {

  private static final Duration LATELY = Duration.ofMinutes(10);

  /**
   * When one sign began.
   *
   * @param seen something shows the time before that, in which it was absent
   */
  record Start(Instant at, boolean seen) {}

  static Signs of(Situation situation, Suspect suspect) {
    List<Workload> affected =
        Situation.reached(suspect.workload().stream().toList(), situation::callers);
    List<ErrorLine> errors = suspect.errors();
    List<Pod> pods =
        affected.stream()
            .map(situation::failing)
            .filter(some ->
                some.stream().anyMatch(pod -> pod.name().equals(suspect.pod()))
                    || errors.stream().anyMatch(error -> some.contains(error.pod())))
            .findFirst()
            .orElse(List.of());
    List<FailingRequests> requests =
        situation.traffic().failing().stream()
            .filter(one -> affected.contains(one.workload()) && situation.traffic().showOnset(one))
            .toList();
    return new Signs(situation, suspect, pods, requests, errors);
  }

  /** The earliest of its pods, requests and errors, and of what its rule has measured. */
  Optional<Start> first(Instant notBefore) {
    Stream<Start> starts =
        pods.isEmpty()
            ? Stream.of(
                    suspect.starts().stream(),
                    requests.stream().map(this::start),
                    errors.stream().map(Signs::start))
                .flatMap(some -> some)
            : pods.stream().map(pod -> new Start(PodHealth.firstFailure(pod), true));
    List<Start> sorted =
        starts
            .filter(start -> !pods.isEmpty() || !start.at().isBefore(notBefore))
            .sorted(Comparator.comparing(Start::at))
            .toList();
    // A caller may show the time before, although a new pod logs the failure first.
    return sorted.stream()
        .filter(one -> one.seen() && one.at().isBefore(sorted.getFirst().at().plus(Onset.TOGETHER)))
        .findFirst()
        .or(() -> sorted.stream().findFirst());
  }

  /** A new pod is quiet until its first request comes, which shows nothing. */
  private static Start start(ErrorLine error) {
    Instant settled = error.pod().readySince().plus(Onset.TOGETHER);
    return new Start(error.since(), error.event().surged() && error.since().isAfter(settled));
  }

  private Start start(FailingRequests failures) {
    boolean settled =
        failures.workload().ready().stream()
            .anyMatch(pod -> pod.readySince().plus(Onset.TOGETHER).isBefore(failures.since()));
    return new Start(
        failures.since(), failures.answers().servedBefore() > 0 || (failures.areNew() && settled));
  }

  /** Whether the failure was there before this time. Times of the API are in whole seconds. */
  boolean precede(Instant change) {
    Instant from = change.minusSeconds(1);
    if (!pods.isEmpty()) {
      return pods.stream().allMatch(pod -> PodHealth.failingSince(pod).isBefore(from));
    }
    if (!requests.isEmpty()) {
      return requests.stream().allMatch(one -> one.since().isBefore(from))
          || situation.traffic().onset().filter(from::isAfter).isPresent();
    }
    // After a fix, the old pods cause errors of new kinds until they are gone.
    List<ErrorLine> later = going().stream().filter(one -> !one.since().isBefore(from)).toList();
    return errors.stream().anyMatch(error -> error.since().isBefore(from))
        && ErrorLine.count(later) < ErrorLine.TELLING;
  }

  /** Its errors have stopped, its pods have run again for long, or its pod is gone. */
  boolean mayBeOver() {
    if (!pods.isEmpty()) {
      return pods.stream()
          .allMatch(pod -> pod.ready() && !situation.within(LATELY, pod.worst().ended()));
    }
    return errors.isEmpty()
        ? !suspect.pod().isEmpty() && first(Instant.EPOCH).isEmpty() && stalled().isEmpty()
        : going().isEmpty() && (suspect.breaksACall() || !situation.traffic().fails());
  }

  /** Whether each failing route had failed for so long when its errors began. */
  boolean errorsFollowRequestsBy(Duration time) {
    Instant latest = ApiFields.latest(requests.stream().map(FailingRequests::since));
    return pods.isEmpty()
        && !requests.isEmpty()
        && !errors.isEmpty()
        && errors.stream()
            .map(Signs::start)
            .allMatch(one -> one.seen() && one.at().isAfter(latest.plus(time)));
  }

  /** Whether a route that fails now had succeeded often in this workload's present pods. */
  boolean hadServed(Workload workload) {
    return requests.stream()
        .anyMatch(one -> one.workload().equals(workload) && one.answers().servedBefore() >= 10);
  }

  /** The errors that have not stopped. */
  List<ErrorLine> going() {
    return errors.stream()
        .filter(error -> error.event().keepsItsPace(situation.logsRead()))
        .toList();
  }

  /** Whether any workload that logs one of the errors may suffer from it. */
  boolean mayDoHarm() {
    return situation.workloads().stream()
        .filter(one -> errors.stream().anyMatch(error -> one.pods().contains(error.pod())))
        .anyMatch(situation::mayDoHarm);
  }

  /** Its controller reports that it lacks pods, cannot create them, or has given up. */
  Optional<Workload> stalled() {
    return suspect
        .workload()
        .filter(one ->
            situation.isShortOfPods(one)
                || Refusal.of(situation, one).isPresent()
                || one.resource().condition("Failed", "True").isPresent());
  }
}
