package dev.tasuki.diagnosis.rule.errors;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.FailingRequests;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.RecentChange;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Explains a failure by when it began, if no other rule names its cause. It needs no knowledge of
 * the software: logs show a quiet time and then lasting failures, and either something on their way
 * was changed just before, or a server began to complain at that moment.
 */
public record NewErrors(Situation situation) {
  /** A rollout, or the kubelet's update of a mounted file, shows within this time. */
  private static final Duration SHOWS = Duration.ofMinutes(3);

  private static final Duration TOGETHER = Duration.ofSeconds(30);

  /** When a workload began to fail, and how that shows. */
  private record Onset(Workload workload, Instant at, Text text) {}

  public Optional<Suspect> find() {
    List<Onset> onsets =
        situation.path().stream()
            .flatMap(this::onsetsOf)
            .sorted(Comparator.comparing(Onset::at))
            .toList();
    return onsets.stream()
        .flatMap(onset -> changeBefore(onset).or(() -> complaintWith(onset)).stream())
        .findFirst();
  }

  /** The earliest in its access log, and the earliest among its errors. */
  private Stream<Onset> onsetsOf(Workload workload) {
    Optional<Onset> ofRequests =
        situation.traffic().failing(workload).stream()
            .filter(one -> one.areNew() && situation.traffic().showOnset(one))
            .min(Comparator.comparing(FailingRequests::since))
            .map(one -> new Onset(workload, one.since(), Phrases.fails(situation, one)));
    Optional<Onset> ofErrors =
        situation.errors(workload).stream()
            .filter(
                error ->
                    situation.mayDoHarm(workload)
                        && error.event().surged()
                        && error.event().answers().isEmpty()
                        && Persistence.of(error, situation.now()))
            .min(Comparator.comparing(ErrorLine::since))
            .map(error -> new Onset(workload, error.since(), Phrases.logs(workload, error)));
    return Stream.concat(ofRequests.stream(), ofErrors.stream());
  }

  /** The workload and all that it calls, the nearest first. */
  private List<Workload> way(Workload from) {
    List<Workload> way = new ArrayList<>(List.of(from));
    for (int i = 0; i < way.size(); i++) {
      for (Call call : situation.calls(way.get(i))) {
        situation.backends(call).stream()
            .filter(next -> !way.contains(next))
            .toList()
            .forEach(way::add);
      }
    }
    return way;
  }

  private Optional<Suspect> changeBefore(Onset onset) {
    Set<ApiObject> seen = new HashSet<>();
    List<RecentChange> changes =
        way(onset.workload()).reversed().stream()
            .flatMap(one -> RecentChange.of(situation, one))
            .filter(change -> tookEffectAt(change, onset) && seen.add(change.object()))
            // A release is often only the occasion on which pods read an edit.
            .sorted(
                Comparator.comparing(
                        (RecentChange change) -> change instanceof RecentChange.Released)
                    .thenComparing(RecentChange::at, Comparator.reverseOrder()))
            .toList();
    if (changes.isEmpty()) {
      return Optional.empty();
    }
    RecentChange blamed = changes.getFirst();
    Text summary =
        blamed instanceof RecentChange.Released
            ? Text.of("diagnosis.began-with-release", onset.workload(), blamed.object())
            : Text.of(
                "diagnosis.began-with-edit", onset.workload(), blamed.object(), blamed.workload());
    Suspect suspect = blamed.suspect(summary);
    complaint(blamed.workload(), onset)
        .map(error -> Phrases.logs(blamed.workload(), error))
        .filter(text -> !text.equals(onset.text()))
        .ifPresent(suspect::because);
    suspect.because(onset.text());
    changes.stream()
        .skip(1)
        .forEach(
            other -> suspect.because(other.text()).advise(Text.of("diagnosis.several-changes")));
    return Optional.of(suspect);
  }

  /** A release whose own pods were quiet at first has not brought what they log later. */
  private static boolean tookEffectAt(RecentChange change, Onset onset) {
    if (change.at().isAfter(onset.at().plusSeconds(1))) {
      return false;
    }
    boolean startedWithIt =
        change.workload().live().stream()
            .filter(pod -> !pod.resource().created().isBefore(change.at()))
            .anyMatch(
                pod ->
                    !onset.at().isBefore(pod.resource().created().minus(TOGETHER))
                        && onset.at().isBefore(pod.readySince().plus(TOGETHER)));
    boolean justNow = onset.at().isBefore(change.at().plus(SHOWS));
    return change instanceof RecentChange.Released
        ? startedWithIt && ErrorEvidence.follows(change.at(), onset.at())
        : startedWithIt || justNow;
  }

  /** The server farthest from the failure comes first, since those before it only pass it on. */
  private Optional<Suspect> complaintWith(Onset onset) {
    for (Workload server : way(onset.workload()).reversed()) {
      boolean seenTwice =
          !server.equals(onset.workload()) || !situation.traffic().failing(server).isEmpty();
      boolean passesOn = situation.calls(server).stream().anyMatch(Call::fails);
      Optional<ErrorLine> error =
          complaint(server, onset)
              .filter(
                  one ->
                      one.event().surged()
                          && !one.kind().unanswered()
                          && one.kind() != ErrorKind.ANSWER)
              .filter(one -> !ErrorKind.isOfAnExhaustedPool(one.text()));
      if (seenTwice && !passesOn && error.isPresent()) {
        LogEvent event = error.get().event();
        return Optional.of(
            new Suspect(
                    CauseKind.ERRORS,
                    server.resource(),
                    Text.of("diagnosis.began-with-error", server, Phrases.quoted(event.text())))
                .in(server)
                .because(
                    Text.of("diagnosis.error-count", event.count(), Phrases.moment(event.since())))
                .because(server.equals(onset.workload()) ? Text.EMPTY : onset.text())
                .advise(
                    Text.of(
                        "diagnosis.read-log",
                        error.get().pod(),
                        error.get().container(),
                        server.namespace())));
      }
    }
    return Optional.empty();
  }

  private Optional<ErrorLine> complaint(Workload workload, Onset onset) {
    return ErrorLine.mostTelling(
        situation.otherErrors(workload).stream()
            .filter(
                error ->
                    error.event().count() >= ErrorLine.TELLING
                        && Duration.between(error.since(), onset.at()).abs().compareTo(TOGETHER)
                            <= 0)
            .toList());
  }
}
