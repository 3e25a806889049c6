package dev.tasuki.diagnosis.path;

import dev.tasuki.diagnosis.errors.AtFault;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.log.LogLevel;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Applies the tests of time and control to each error of a workload, before any rule reads it. What
 * has stopped while the workload worked, and what it logs in any case, is background.
 */
public record Background(Situation situation, Workload workload) {
  /** An error that has kept its rate for so long is not news. */
  private static final Duration LONG = Duration.ofMinutes(10);

  /** All workloads that a failing request passes through log it within this time. */
  private static final Duration TOGETHER = Duration.ofSeconds(30);

  private static final Duration SILENT = Duration.ofMinutes(2);
  private static final Duration STARTING = Duration.ofMinutes(1);

  /**
   * Access logs would show it if its requests failed: its own, or those of whoever calls its
   * Service.
   */
  boolean isWatched() {
    Traffic traffic = situation.traffic();
    return traffic.served(workload) > 0
        || (traffic.isServedIn(workload.namespace())
            && !situation.services().of(workload).isEmpty());
  }

  /** The errors that remain, the oldest first. */
  List<ErrorLine> remove() {
    return ErrorLine.of(situation.cluster(), workload, situation.table(workload)).stream()
        .filter(error -> !includes(error))
        .toList();
  }

  public boolean includes(ErrorLine error) {
    Traffic traffic = situation.traffic();
    if (workload.isJob()) {
      return false;
    }
    if (situation.failing(workload).contains(error.pod())) {
      return precededTheFailureOfItsPod(error) || wasOfItsStart(error) || isOfSiblings(error);
    }
    if (!error.pod().ready() || wasOfItsStart(error)) {
      return true;
    }
    if (error.event().answers().isPresent()) {
      return (traffic.served(workload) > 0 && traffic.failing(workload).isEmpty())
          || traffic.recovered(workload.namespace()).stream()
              .anyMatch(one -> one.event().equals(error.event()));
    }
    if (error.isFaultOf(AtFault.INPUT)) {
      return error.isOfOwnServer(workload) || !beganWithTheFailures(error);
    }
    if (traffic.failing().stream().anyMatch(traffic::showOnset)) {
      return isApartFromTheFailures(error);
    }
    if (error.workBeside(situation.cluster()).anyMatch(line -> stoppedBefore(error, line))) {
      return true;
    }
    if (isWatched()) {
      return !error.event().goesOn(situation.now())
          || endedWithAnOutage(error)
          || isSteady(error)
          || hasAlwaysBeenThere(error);
    }
    // A log that has fallen silent shows no recovery, so its last error counts a little longer.
    return (!error.event().goesOn(situation.now()) && !situation.within(SILENT, error.at()))
        || (isSteady(error) && !stopsItsWork(error));
  }

  private static boolean stoppedBefore(ErrorLine error, LogEvent line) {
    return !error.event().keepsItsPace(line.at());
  }

  /** A healthy sibling logs it too, and the failing pod went on to another error. */
  private boolean isOfSiblings(ErrorLine error) {
    return !situation.traffic().fails()
        && error
            .beside(situation.cluster(), LogEvent.Role.SUMMARY)
            .anyMatch(line -> line.level() == LogLevel.ERROR && line.at().isAfter(error.at()))
        && workload.ready().stream()
            .filter(pod -> !situation.failing(workload).contains(pod))
            .anyMatch(pod -> error.isIn(situation.cluster(), pod).orElse(false));
  }

  /** It had ended, or had long been usual, while the pod still worked. */
  private boolean precededTheFailureOfItsPod(ErrorLine error) {
    Container container = error.pod().worst();
    Instant noticed = PodHealth.failingSince(error.pod());
    Instant worked =
        (container.end().isPresent() && container.ended().isBefore(noticed)
                ? container.ended()
                : noticed)
            .minus(container.patience("readiness"))
            .minus(container.patience("liveness"))
            .minus(TOGETHER);
    boolean usual =
        !error.event().surged()
            && error.since().plus(STARTING).isBefore(worked)
            && container.end().isEmpty()
            && !stopsItsWork(error)
            && !situation.traffic().fails();
    return error.at().isBefore(worked) || usual;
  }

  /**
   * A program waits for others at its start. This one has stopped waiting, and logs other lines.
   */
  private boolean wasOfItsStart(ErrorLine error) {
    return error.kind().unanswered()
        && error.at().isBefore(error.started().plus(TOGETHER))
        && error
            .beside(situation.cluster(), LogEvent.Role.SUMMARY)
            .anyMatch(line -> stoppedBefore(error, line));
  }

  /**
   * Whether it was logged only during outages from which requests have recovered, or last with an
   * isolated failure after them.
   */
  private boolean endedWithAnOutage(ErrorLine error) {
    Traffic traffic = situation.traffic();
    List<FailingRequests> over = traffic.recovered(workload.namespace());
    return over.stream().anyMatch(one -> error.since().isAfter(one.since().minus(TOGETHER)))
        && (traffic.hadStrayFailure(workload.namespace(), error.at())
            || over.stream()
                .flatMap(one -> one.answers().recovered().stream())
                .anyMatch(error.at()::isBefore));
  }

  private boolean beganWithTheFailures(ErrorLine error) {
    return situation.traffic().failing().stream()
        .filter(one ->
            error.event().surged() || (one.workload().equals(workload) && !one.event().surged()))
        .anyMatch(one ->
            Duration.between(one.since(), error.since()).abs().compareTo(TOGETHER) <= 0
                && error.event().count() * 2 >= one.event().count());
  }

  private boolean isApartFromTheFailures(ErrorLine error) {
    Optional<Instant> onset = situation.traffic().onset();
    boolean stopped = !error.event().goesOn(situation.now());
    // A server may say only once what has broken, but a connection fails each time.
    if (stopped && error.kind().unanswered()) {
      return true;
    }
    if (onset.isEmpty()) {
      return stopped
          && situation.traffic().failing().stream()
              .allMatch(one -> error.at().plus(TOGETHER).isBefore(one.since()));
    }
    Instant before = onset.get().minus(TOGETHER);
    boolean chance =
        error.event().count() < ErrorLine.TELLING
            && error.at().isBefore(onset.get())
            && !error.namesACause();
    return chance
        || error.at().isBefore(before)
        || (!error.event().surged()
            && error.since().isBefore(before)
            && error.event().count() >= ErrorLine.TELLING);
  }

  private static boolean isSteady(ErrorLine error) {
    return !error.event().surged() && error.since().plus(LONG).isBefore(error.at());
  }

  /**
   * Whether the error began when its pod started, follows no change, and is not about an existing
   * Service.
   */
  private boolean hasAlwaysBeenThere(ErrorLine error) {
    boolean aboutAService =
        Address.in(error.text()).stream()
            .anyMatch(address -> situation.services().at(address, workload).isPresent());
    return !aboutAService
        && !error.event().surged()
        && error.since().isBefore(error.started().plus(STARTING))
        && !Traffic.wasChanged(situation.cluster(), workload);
  }

  /** A client that a server keeps refusing does no work, however long that has gone on. */
  private boolean stopsItsWork(ErrorLine error) {
    boolean refused =
        error.namesACause() && !error.isFaultOf(AtFault.PROGRAM) && !error.isOfOwnServer(workload);
    return refused || error.kind().unanswered();
  }
}
