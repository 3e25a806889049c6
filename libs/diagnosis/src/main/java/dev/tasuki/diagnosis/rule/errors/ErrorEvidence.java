package dev.tasuki.diagnosis.rule.errors;

import dev.tasuki.diagnosis.change.ChangedWords;
import dev.tasuki.diagnosis.change.Difference;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.log.LogLevel;
import dev.tasuki.diagnosis.log.LogTemplate;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.FailingRequests;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What ties a workload's errors to a change of it, other than time. Most programs always log some
 * errors, and the logs of the pods that a release replaced are gone.
 *
 * @param outgoing its calls that fail for no known reason
 * @param own its errors that name no address
 * @param incoming the calls to it that fail for no known reason
 */
public record ErrorEvidence(
    Situation situation,
    Workload workload,
    List<Call> outgoing,
    List<ErrorLine> own,
    List<Call> incoming) {
  /** Errors of a pod's first moments say nothing about what is usual. */
  private static final Duration STARTING = Duration.ofMinutes(1);

  /** A rollout, or the kubelet's update of a mounted file, takes effect within this time. */
  private static final Duration TAKES_EFFECT = Duration.ofMinutes(10);

  /** An error that has not been logged for this long has ceased. */
  private static final Duration CEASED = Duration.ofSeconds(20);

  private static final Pattern OF_A_CLIENT = Pattern.compile("(?i)reset|\\bclient\\b");

  List<ErrorLine> errors() {
    return Stream.concat(own.stream(), outgoing.stream().flatMap(call -> call.errors().stream()))
        .toList();
  }

  /** The line to quote; empty if there is none. */
  Text quoted() {
    Optional<ErrorLine> error = ErrorLine.mostTelling(errors());
    if (error.isPresent()) {
      return Phrases.logsWithReason(situation, workload, error.get());
    }
    return incoming.isEmpty() ? Text.EMPTY : Phrases.logs(incoming.getFirst());
  }

  /** The workload itself fails since a change, and not a call of it. */
  boolean failsItselfSince(Instant change) {
    return outgoing.isEmpty()
        && (callersFailSince(change)
            || beganJustAfter(change)
            || failsRequestsSince(change)
            || doesNothingButFailSince(change));
  }

  private boolean callersFailSince(Instant change) {
    List<ErrorLine> errors =
        incoming.stream()
            .filter(
                call ->
                    call.failsWith(ErrorKind.ANSWER)
                        || ErrorLine.count(call.errors()) >= ErrorLine.TELLING)
            .flatMap(call -> call.errors().stream())
            .toList();
    // After a fix, the old pods cause errors of new kinds until they are gone.
    boolean failedBefore = errors.stream().anyMatch(error -> error.since().isBefore(change));
    return errors.stream()
        .anyMatch(error -> !isUsual(error, change) && !(failedBefore && hasCeased(error)));
  }

  private boolean hasCeased(ErrorLine error) {
    return error.at().plus(CEASED).isBefore(situation.now());
  }

  /**
   * A pod that had been quiet began to log errors, or requests that had succeeded began to fail.
   */
  private boolean beganJustAfter(Instant change) {
    boolean withHarm =
        situation.traffic().onset().filter(onset -> follows(change, onset)).isPresent();
    return ErrorLine.count(
            own.stream()
                .filter(
                    error ->
                        !error.since().isBefore(change)
                            && (withHarm
                                || (error.event().surged()
                                    && error.pod().readySince().isBefore(change)
                                    && follows(change, error.since()))))
                .toList())
        >= ErrorLine.TELLING;
  }

  /**
   * Its own access log has failures, and nothing that it calls has any. A leak may take long to
   * show.
   */
  private boolean failsRequestsSince(Instant change) {
    List<FailingRequests> failing =
        situation.traffic().failing(workload).stream()
            .filter(situation.traffic()::showOnset)
            .toList();
    if (failing.isEmpty()
        || failing.stream().anyMatch(one -> one.since().isBefore(change))
        || situation.traffic().onset().filter(onset -> onset.isBefore(change)).isPresent()) {
      return false;
    }
    boolean passedOn =
        situation.calls(workload).stream()
            .flatMap(call -> situation.backends(call).stream())
            .anyMatch(one -> !one.equals(workload) && !situation.traffic().failing(one).isEmpty());
    return own.stream().anyMatch(ErrorLine::namesACause)
        || (!passedOn && failing.stream().anyMatch(one -> follows(change, one.since())));
  }

  /** Times of the API are in whole seconds. */
  static boolean follows(Instant change, Instant onset) {
    return !onset.plusSeconds(1).isBefore(change) && onset.isBefore(change.plus(TAKES_EFFECT));
  }

  /** It fails to reach something in the cluster, or something unnamed, and did not before. */
  boolean cannotReachSince(Instant change) {
    List<ErrorLine> unnamed =
        own.stream()
            .filter(
                error ->
                    error.kind() != ErrorKind.OTHER
                        && error.kind() != ErrorKind.ANSWER
                        && !mayBeAboutAClient(error)
                        && !isUsual(error, change))
            .toList();
    if (ErrorLine.count(unnamed) >= ErrorLine.TELLING
        || unnamed.stream().anyMatch(error -> error.kind() == ErrorKind.NAME)) {
      return true;
    }
    return outgoing.stream()
        .flatMap(
            call -> call.errors().stream().filter(error -> isInside(call) || !error.pod().ready()))
        .anyMatch(error -> !isUsual(error, change) && !beganLongAfter(error, change));
  }

  /** Every server logs clients that have a wrong password, are slow or hang up. */
  private boolean mayBeAboutAClient(ErrorLine error) {
    boolean harmIsSeen =
        situation.traffic().fails()
            || !incoming.isEmpty()
            || !situation.failing(workload).isEmpty();
    return !harmIsSeen
        && !situation.services().of(workload).isEmpty()
        && (!error.kind().unanswered() || OF_A_CLIENT.matcher(error.text()).find());
  }

  /** Whether the changed pods were healthy for a while before the error began. */
  private static boolean beganLongAfter(ErrorLine error, Instant change) {
    return error.event().surged()
        && error.pod().readySince().isAfter(change)
        && error.since().isAfter(error.pod().readySince().plus(STARTING));
  }

  private static boolean isInside(Call call) {
    return call.service().isPresent()
        || call.address().maybeInCluster()
        || call.address().isLocal()
        || call.address().isIp();
  }

  /** An error names a variable or key that was changed, or its new value. */
  boolean names(List<Difference> differences) {
    ChangedWords words = new ChangedWords(differences);
    return errors().stream().anyMatch(error -> words.areIn(error.text()));
  }

  /** Pods of the earlier revision still serve, and their logs were read and have no such error. */
  boolean isOnlyIn(WorkloadRelease release) {
    if (ErrorLine.count(own) < ErrorLine.TELLING || !outgoing.isEmpty()) {
      return false;
    }
    return release.previous().pods().stream()
        .anyMatch(pod -> pod.live() && pod.ready() && isQuiet(pod, own.getLast().container()));
  }

  /** It mostly logs that its login is rejected, and none of its own clients fails for that. */
  boolean isRejected() {
    return incoming.stream().noneMatch(call -> call.failsWith(ErrorKind.CREDENTIALS))
        && ErrorLine.mostTelling(errors())
            .filter(error -> error.kind() == ErrorKind.CREDENTIALS)
            .isPresent();
  }

  /**
   * A worker has no access log, but one that has logged little else than errors since it started
   * does no work.
   */
  private boolean doesNothingButFailSince(Instant change) {
    return situation.services().of(workload).isEmpty()
        && situation.traffic().served(workload) == 0
        && own.stream()
            .anyMatch(
                error ->
                    follows(change, error.since())
                        && error.since().isBefore(error.pod().readySince().plus(STARTING))
                        && Persistence.of(error, situation.now())
                        && isAllThatItLogs(error));
  }

  private boolean isAllThatItLogs(ErrorLine error) {
    return error.event().level() != LogLevel.WARNING
        && error
            .remarksBeside(situation.cluster())
            .noneMatch(line -> line.count() > 2 * error.event().count());
  }

  private boolean isQuiet(Pod pod, String name) {
    Set<String> templates =
        own.stream().map(error -> LogTemplate.of(error.text())).collect(Collectors.toSet());
    return pod.containers().stream()
        .filter(one -> one.name().equals(name))
        .map(one -> situation.cluster().snapshot().logs().get(pod.log(one, false).key()))
        .anyMatch(
            log ->
                log != null
                    && log.stream()
                        .noneMatch(event -> templates.contains(LogTemplate.of(event.whole()))));
  }

  /** Its container logged it several times before the change, and not only while it started. */
  private static boolean isUsual(ErrorLine error, Instant change) {
    Instant from =
        ApiFields.latest(Stream.of(error.since(), error.pod().readySince().plus(STARTING)));
    if (!from.isBefore(change)) {
      return false;
    }
    double share =
        Math.min(
            1,
            (1.0 + Duration.between(from, change).toSeconds())
                / (1 + Duration.between(error.since(), error.at()).toSeconds()));
    return error.event().count() * share >= ErrorLine.TELLING - 1;
  }
}
