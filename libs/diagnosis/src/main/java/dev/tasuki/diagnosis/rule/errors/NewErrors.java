package dev.tasuki.diagnosis.rule.errors;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.FailingRequests;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Onset;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Explains a failure by when it began, if no other rule names its cause. It needs no knowledge of
 * the software: logs show a quiet time and then lasting failures, and at that moment something on
 * their way was changed, a server began to complain, or another client of it was changed.
 */
public record NewErrors(Situation situation) {
  public Optional<Suspect> find() {
    List<Onset> onsets =
        situation.path().stream()
            .flatMap(this::onsetsOf)
            .sorted(Comparator.comparing(Onset::at))
            .toList();
    return Stream.<Function<Onset, Optional<Suspect>>>of(
            onset -> onset.blameAmong(onset.way()),
            NewBackend::find,
            this::complaintWith,
            NewErrors::changeOfAnotherClient)
        .flatMap(rule -> onsets.stream().flatMap(onset -> rule.apply(onset).stream()))
        .findFirst();
  }

  /** The last resort: a worker's regular lines have stopped, and errors have taken their place. */
  public Optional<Suspect> stoppedWork() {
    for (Workload worker : situation.path()) {
      Optional<Onset> onset = ofErrors(worker).filter(_ -> situation.depth(worker) == 0);
      for (ErrorLine error : onset.isEmpty() ? List.<ErrorLine>of() : situation.errors(worker)) {
        Optional<LogEvent> work =
            error
                .remarksBeside(situation.cluster())
                .filter(
                    line ->
                        error.since().equals(onset.orElseThrow().at()) && gaveWayTo(line, error))
                .findFirst();
        if (work.isPresent()) {
          return Optional.of(
              new Suspect(
                      CauseKind.ERRORS,
                      worker.resource(),
                      Text.of("diagnosis.many-failures", worker))
                  .vague()
                  .in(worker)
                  .because(onset.orElseThrow().text())
                  .because(Text.of("diagnosis.work-stopped", Phrases.quoted(work.get().text())))
                  .advise(
                      Text.of(
                          "diagnosis.read-log",
                          error.pod(),
                          error.container(),
                          worker.namespace())));
        }
      }
    }
    return Optional.empty();
  }

  private static boolean gaveWayTo(LogEvent line, ErrorLine error) {
    return line.count() > ErrorLine.TELLING
        && line.since().plus(Onset.TOGETHER).isBefore(line.at())
        && line.at().isBefore(error.since())
        && line.at().plus(Onset.TOGETHER).isAfter(error.since())
        && error.since().plus(Onset.TOGETHER).isBefore(error.at());
  }

  /** Whether lasting errors of its callers began when this release of a workload started. */
  boolean beganWithTheReleaseOf(Workload released) {
    return situation.path().stream()
        .filter(one -> !one.equals(released))
        .flatMap(one -> ofErrors(one).stream())
        .map(onset -> onset.changesOf(onset.way()))
        .anyMatch(
            changes ->
                changes.size() == 1 && changes.getFirst().object().equals(released.resource()));
  }

  /** The earliest in its access log, and the earliest among its errors. */
  private Stream<Onset> onsetsOf(Workload workload) {
    Optional<Onset> ofRequests =
        situation.traffic().failing(workload).stream()
            .filter(one -> one.areNew() && situation.traffic().showOnset(one))
            .min(Comparator.comparing(FailingRequests::since))
            .map(one -> new Onset(situation, workload, one.since(), Phrases.fails(situation, one)));
    return Stream.concat(ofRequests.stream(), ofErrors(workload).stream());
  }

  /** When the first of its lasting errors began; absent if its log shows no time before them. */
  Optional<Onset> ofErrors(Workload workload) {
    return situation.errors(workload).stream()
        .filter(
            error ->
                situation.mayDoHarm(workload)
                    && error.event().surged()
                    && error.event().answers().isEmpty()
                    && Persistence.of(error, situation.now())
                    && !beganWithItsWork(workload, error))
        .min(Comparator.comparing(ErrorLine::since))
        .map(
            error ->
                new Onset(
                    situation,
                    workload,
                    error.since(),
                    Phrases.logsWithReason(situation, workload, error)));
  }

  /** A new server is quiet until its first client comes, so its everyday errors look new too. */
  private boolean beganWithItsWork(Workload workload, ErrorLine error) {
    return !situation.services().of(workload).isEmpty()
        && error.since().isBefore(error.pod().readySince().plus(Onset.TOGETHER));
  }

  /** The server farthest from the failure comes first, since those before it only pass it on. */
  private Optional<Suspect> complaintWith(Onset onset) {
    for (Workload server : onset.way()) {
      boolean seenTwice =
          !server.equals(onset.workload()) || !situation.traffic().failing(server).isEmpty();
      boolean passesOn = situation.calls(server).stream().anyMatch(Call::fails);
      Optional<ErrorLine> error = onset.errorOf(server).filter(NewErrors::isNewAndItsOwn);
      if (seenTwice && !passesOn && error.isPresent()) {
        return Optional.of(suspect(onset, server, error.get()));
      }
    }
    return Optional.empty();
  }

  /** An exhausted pool has its own rule. */
  private static boolean isNewAndItsOwn(ErrorLine error) {
    return error.event().surged()
        && !error.kind().unanswered()
        && error.kind() != ErrorKind.ANSWER
        && !ErrorKind.isOfAnExhaustedPool(error.text());
  }

  private static Suspect suspect(Onset onset, Workload server, ErrorLine error) {
    LogEvent event = error.event();
    Suspect suspect =
        new Suspect(
                CauseKind.ERRORS,
                server.resource(),
                Text.of("diagnosis.began-with-error", server, Phrases.quoted(event.text())))
            .in(server)
            .because(Text.of("diagnosis.error-count", event.count(), Phrases.moment(event.since())))
            .because(server.equals(onset.workload()) ? Text.EMPTY : onset.text())
            .advise(
                Text.of("diagnosis.read-log", error.pod(), error.container(), server.namespace()));
    onset.newLoad().forEach(suspect::because);
    return suspect;
  }

  /** One program writes to a queue or a database what another can no longer read. */
  private static Optional<Suspect> changeOfAnotherClient(Onset onset) {
    return onset
        .blameAmong(onset.otherClients())
        .map(
            suspect ->
                suspect.because(
                    Text.of(
                        "diagnosis.other-client",
                        suspect.workload().orElseThrow(),
                        onset.workload())));
  }
}
