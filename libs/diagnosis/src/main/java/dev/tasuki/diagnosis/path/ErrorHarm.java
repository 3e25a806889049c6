package dev.tasuki.diagnosis.path;

import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Decides whether the errors that a workload logs harm anybody. */
record ErrorHarm(Situation situation) {
  /** While pods are replaced, one in so many attempts may fail and be repeated. */
  private static final int TOLERATED = 5;

  private static final Duration REJOINING = Duration.ofSeconds(10);

  /** False if its work is seen to succeed, or if its errors come from pods that come and go. */
  boolean isPossible(Workload workload) {
    if (situation.traffic().fails() || !situation.failing(workload).isEmpty()) {
      return true;
    }
    long errors = ErrorLine.count(situation.errors(workload));
    boolean isolated = errors > 0 && errors < ErrorLine.TELLING && works(workload);
    if (new Background(situation, workload).isWatched() || isolated || areOfAHandover(workload)) {
      return false;
    }
    List<Workload> clients = situation.callers(workload);
    return clients.stream().noneMatch(this::works) || clients.stream().anyMatch(this::suffers);
  }

  private Stream<LogEvent> work(Workload workload) {
    return workload.ready().stream()
        .flatMap(
            pod -> pod.containers().stream().flatMap(one -> situation.cluster().work(pod, one)));
  }

  private boolean works(Workload workload) {
    return work(workload).anyMatch(line -> line.keepsItsPace(situation.logsRead()));
  }

  private boolean suffers(Workload client) {
    boolean hasNewErrors =
        situation.calls(client).stream().anyMatch(Call::fails)
            || situation.otherErrors(client).stream().anyMatch(error -> error.event().surged());
    boolean hasStopped = work(client).findAny().isPresent() && !works(client);
    return !situation.failing(client).isEmpty()
        || ((hasNewErrors || hasStopped) && !areOfAHandover(client));
  }

  /**
   * Members complain while one of them is away, and clients lose their connections to it. A new pod
   * that is Ready and keeps failing is no such case.
   */
  private boolean areOfAHandover(Workload workload) {
    PodHealth health = new PodHealth(situation);
    Instant complete =
        ApiFields.latest(workload.ready().stream().map(Pod::readySince)).plus(REJOINING);
    boolean memberWasAway =
        workload.resource().is("StatefulSet")
            && workload.desired() > 1
            && ((health.isSettling(workload) && workload.ready().size() < workload.pods().size())
                || situation.errors(workload).stream()
                    .map(ErrorLine::at)
                    .max(Comparator.naturalOrder())
                    .filter(complete::isAfter)
                    .isPresent());
    List<Workload> settling =
        situation.callees(workload).stream().filter(health::isSettling).toList();
    boolean nothingServesYet = settling.stream().anyMatch(one -> one.ready().isEmpty());
    boolean othersServe = settling.stream().anyMatch(one -> one.pods().size() > 1);
    return memberWasAway
        || nothingServesYet
        || (othersServe && situation.errors(workload).stream().noneMatch(this::holdsUpWork));
  }

  private boolean holdsUpWork(ErrorLine error) {
    return error.lasts(situation.now())
        && error
            .workBeside(situation.cluster())
            .filter(line -> line.keepsItsPace(situation.logsRead()))
            .noneMatch(
                line -> line.pause().multipliedBy(TOLERATED).compareTo(error.event().pause()) < 0);
  }
}
