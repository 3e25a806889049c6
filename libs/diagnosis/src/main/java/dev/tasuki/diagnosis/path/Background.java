package dev.tasuki.diagnosis.path;

import dev.tasuki.diagnosis.errors.AtFault;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Tells the errors that a workload logs in any case from those that may have to do with a failure.
 */
record Background(Cluster cluster, Services services, Traffic traffic) {
  /** An error that has kept its rate for so long is not news. */
  private static final Duration LONG = Duration.ofMinutes(10);

  /** All workloads that a failing request passes through log it within this time. */
  private static final Duration TOGETHER = Duration.ofSeconds(30);

  private static final Duration STARTING = Duration.ofMinutes(1);

  /**
   * Access logs would show it if its requests failed: its own, or those of whoever calls its
   * Service.
   */
  boolean isWatched(Workload workload) {
    return traffic.served(workload) > 0
        || (traffic.isServedIn(workload.namespace()) && !services.of(workload).isEmpty());
  }

  boolean includes(Workload workload, ErrorLine error) {
    if (!error.pod().ready() || workload.isJob()) {
      return false;
    }
    if (error.event().answers().isPresent()) {
      return (traffic.served(workload) > 0 && traffic.failing(workload).isEmpty())
          || traffic.recovered(workload.namespace()).stream()
              .anyMatch(one -> one.event().equals(error.event()));
    }
    if (error.isFaultOf(AtFault.INPUT)) {
      return error.isOfOwnServer(workload) || !beganWithTheFailures(workload, error);
    }
    if (traffic.failing().stream().anyMatch(traffic::showOnset)) {
      return wasThereBeforeTheFailures(error);
    }
    if (isWatched(workload)) {
      return !error.event().goesOn(cluster.snapshot().at())
          || endedWithAnOutage(workload, error)
          || isSteady(error)
          || hasAlwaysBeenThere(workload, error);
    }
    return isSteady(error) && !stopsItsWork(workload, error);
  }

  /**
   * Whether it was logged only during outages from which requests have recovered, or last with an
   * isolated failure after them.
   */
  private boolean endedWithAnOutage(Workload workload, ErrorLine error) {
    List<FailingRequests> over = traffic.recovered(workload.namespace());
    return over.stream().anyMatch(one -> error.since().isAfter(one.since().minus(TOGETHER)))
        && (traffic.hadStrayFailure(workload.namespace(), error.at())
            || over.stream()
                .flatMap(one -> one.answers().recovered().stream())
                .anyMatch(error.at()::isBefore));
  }

  private boolean beganWithTheFailures(Workload workload, ErrorLine error) {
    return traffic.failing().stream()
        .filter(
            one ->
                error.event().surged()
                    || (one.workload().equals(workload) && !one.event().surged()))
        .anyMatch(
            one ->
                Duration.between(one.since(), error.since()).abs().compareTo(TOGETHER) <= 0
                    && error.event().count() * 2 >= one.event().count());
  }

  private boolean wasThereBeforeTheFailures(ErrorLine error) {
    Optional<Instant> onset = traffic.onset();
    if (onset.isEmpty()) {
      return false;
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
  private boolean hasAlwaysBeenThere(Workload workload, ErrorLine error) {
    Instant started = ApiFields.latest(error.pod().containers().stream().map(Container::started));
    boolean aboutAService =
        Address.in(error.text()).stream()
            .anyMatch(address -> services.at(address, workload).isPresent());
    return !aboutAService
        && !error.event().surged()
        && error.since().isBefore(started.plus(STARTING))
        && !Traffic.wasChanged(cluster, workload);
  }

  /** A client that a server keeps refusing does no work, however long that has gone on. */
  private static boolean stopsItsWork(Workload workload, ErrorLine error) {
    boolean refused =
        error.namesACause() && !error.isFaultOf(AtFault.PROGRAM) && !error.isOfOwnServer(workload);
    return refused || error.kind().unanswered();
  }
}
