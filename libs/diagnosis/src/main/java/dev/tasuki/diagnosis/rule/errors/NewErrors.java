package dev.tasuki.diagnosis.rule.errors;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.FailingRequests;
import dev.tasuki.diagnosis.path.PodHealth;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.Onset;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.Verdict;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Instant;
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
  /** The cause of the requests and the lasting errors on the path that have begun to fail. */
  public Optional<Suspect> find() {
    Function<Onset, Optional<Suspect>> change = onset -> onset.blameAmong(onset.way());
    return first(
            onsets(),
            List.of(
                change,
                ChangedSurroundings::find,
                this::complaintWith,
                NewErrors::changeOfAnotherClient))
        .or(() ->
            first(situation.path().stream().flatMap(this::fromItsStart).toList(), List.of(change)));
  }

  /** What looks like a dependency outside may be the old address of a Service. */
  public Optional<Suspect> findAround() {
    return first(onsets(), List.of(ChangedSurroundings::find));
  }

  /** The cause of a pod that crashes or is not Ready for no reason that the kubelet knows. */
  public Optional<Suspect> behind(Failure failure, Text symptom) {
    Instant noticed = PodHealth.firstFailure(failure.pod());
    Instant began =
        situation.errors(failure.workload()).stream()
            .filter(error -> error.event().surged() && error.lasts(situation.now()))
            .map(ErrorLine::since)
            .reduce(noticed, (one, other) -> one.isBefore(other) ? one : other);
    return first(
            List.of(new Onset(situation, failure.workload(), began, true, symptom)),
            List.of(
                onset -> onset.blameAmong(onset.way()),
                ChangedSurroundings::find,
                onset -> complaintWith(onset).filter(_ -> failure.container().end().isEmpty())))
        .map(suspect ->
            suspect.because(failure.container().end().isEmpty() ? Text.EMPTY : failure.log()));
  }

  private List<Onset> onsets() {
    return situation.path().stream()
        .flatMap(this::onsetsOf)
        .sorted(Comparator.comparing(Onset::at))
        .toList();
  }

  private Optional<Suspect> first(
      List<Onset> onsets, List<Function<Onset, Optional<Suspect>>> rules) {
    return rules.stream()
        .flatMap(rule -> onsets.stream().flatMap(onset -> rule.apply(onset).stream()))
        .filter(suspect -> Verdict.stands(situation, suspect))
        .findFirst();
  }

  /** The last resort: a worker's regular lines have stopped, and errors have taken their place. */
  public Optional<Suspect> stoppedWork() {
    return situation.path().stream()
        .filter(worker -> situation.depth(worker) == 0)
        .flatMap(worker -> ofErrors(worker).flatMap(this::stoppedWork).stream())
        .findFirst();
  }

  private Optional<Suspect> stoppedWork(Onset onset) {
    Workload worker = onset.workload();
    for (ErrorLine error : situation.errors(worker)) {
      Optional<LogEvent> work =
          error
              .remarksBeside(situation.cluster())
              .filter(line -> gaveWayTo(line, error))
              .findFirst();
      if (work.isPresent() && error.since().equals(onset.at())) {
        Text summary = Text.of("diagnosis.many-failures", worker);
        return Optional.of(
            new Suspect(CauseKind.ERRORS, worker.resource(), summary)
                .vague()
                .in(worker)
                .since(onset)
                .restsOn(List.of(error))
                .because(onset.text())
                .because(Text.of("diagnosis.work-stopped", Phrases.quoted(work.get().text())))
                .advise(Phrases.readLog(error)));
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

  /** The earliest in its access log, and the earliest among its errors. */
  private Stream<Onset> onsetsOf(Workload workload) {
    Optional<Onset> first =
        ofRequests(workload).filter(Onset::seen).min(Comparator.comparing(Onset::at));
    return Stream.concat(first.stream(), ofErrors(workload).stream());
  }

  /** Its requests, or else all its work, have failed for as long as its log goes back. */
  private Stream<Onset> fromItsStart(Workload workload) {
    Stream<Onset> ofWork =
        situation.errors(workload).stream()
            .filter(error -> error.isAllThatItDoes(situation) && !error.kind().unanswered())
            .filter(_ -> situation.callers(workload).isEmpty() && situation.mayDoHarm(workload))
            .map(error -> onset(workload, error));
    return Stream.concat(ofRequests(workload), ofWork)
        .min(Comparator.comparing(Onset::at))
        .stream();
  }

  private Stream<Onset> ofRequests(Workload workload) {
    return situation.traffic().failing(workload).stream()
        .filter(situation.traffic()::showOnset)
        .map(one -> onset(workload, one));
  }

  private Onset onset(Workload workload, FailingRequests failures) {
    Text text = Phrases.fails(situation, failures);
    return new Onset(situation, workload, failures.since(), failures.areNew(), text);
  }

  private Onset onset(Workload workload, ErrorLine error) {
    Text text = Phrases.logsWithReason(situation, workload, error);
    return new Onset(situation, workload, error.since(), error.event().surged(), text);
  }

  /** When the first of its lasting errors began; absent if its log shows no time before them. */
  Optional<Onset> ofErrors(Workload workload) {
    return situation.errors(workload).stream()
        .filter(error -> error.event().surged() && error.event().answers().isEmpty())
        .filter(error -> error.lasts(situation.now()) && !beganWithItsWork(workload, error))
        .min(Comparator.comparing(ErrorLine::since))
        .filter(_ -> situation.mayDoHarm(workload))
        .map(error -> onset(workload, error));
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
          !server.equals(onset.workload())
              || !situation.traffic().failing(server).isEmpty()
              || !situation.failing(server).isEmpty();
      List<Call> failing =
          situation.calls(server).stream()
              .filter(call -> call.fails() && !situation.isAmongMembers(call))
              .toList();
      Optional<ErrorLine> error = onset.complaint(situation.otherErrors(server));
      if (seenTwice && failing.isEmpty() && error.isPresent()) {
        Text said = Phrases.quoted(error.get().event().text());
        Text summary = Text.of("diagnosis.began-with-error", server, said);
        return Optional.of(suspect(onset, server, summary, error.get()));
      }
      // Many servers tell only their client why they refuse it.
      for (Call call : failing) {
        Optional<ErrorLine> answer = onset.complaint(call.errors());
        Optional<Workload> called = situation.backends(call).stream().findFirst();
        if (answer.isPresent() && called.isPresent()) {
          Text said = Phrases.quoted(answer.get().event().text());
          Text summary = Text.of("diagnosis.began-with-answer", called.get(), server, said);
          return Optional.of(suspect(onset, called.get(), summary, answer.get()));
        }
      }
    }
    return Optional.empty();
  }

  private static Suspect suspect(Onset onset, Workload server, Text summary, ErrorLine error) {
    LogEvent event = error.event();
    Suspect suspect =
        new Suspect(CauseKind.ERRORS, server.resource(), summary)
            .in(server)
            .since(onset)
            .because(Text.of("diagnosis.error-count", event.count(), Phrases.moment(event.since())))
            .because(server.equals(onset.workload()) ? Text.EMPTY : onset.text())
            .advise(Phrases.readLog(error));
    onset.newLoad().forEach(suspect::because);
    return suspect;
  }

  /** One program writes to a queue or a database what another can no longer read. */
  private static Optional<Suspect> changeOfAnotherClient(Onset onset) {
    Optional<Suspect> suspect = onset.blameAmong(onset.otherClients());
    return suspect
        .flatMap(Suspect::workload)
        .map(client -> Text.of("diagnosis.other-client", client, onset.workload()))
        .map(text -> suspect.orElseThrow().because(text));
  }
}
