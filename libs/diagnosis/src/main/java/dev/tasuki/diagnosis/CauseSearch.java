package dev.tasuki.diagnosis;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import dev.tasuki.diagnosis.errors.KnownError;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ClusterRule;
import dev.tasuki.diagnosis.rule.Failure;
import dev.tasuki.diagnosis.rule.PeerSettings;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.Verdict;
import dev.tasuki.diagnosis.rule.container.ProbeFlaw;
import dev.tasuki.diagnosis.rule.errors.AsksForTheWrongThing;
import dev.tasuki.diagnosis.rule.errors.CredentialsRejected;
import dev.tasuki.diagnosis.rule.errors.ErrorEvidence;
import dev.tasuki.diagnosis.rule.errors.ErrorsRemain;
import dev.tasuki.diagnosis.rule.errors.NewErrors;
import dev.tasuki.diagnosis.rule.errors.TableErrors;
import dev.tasuki.diagnosis.rule.metrics.SnapshotMetrics;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Applies the rules along the path, and folds symptoms under their causes. */
final class CauseSearch {
  /** Kinds of cause that can also be symptoms of a failing dependency. */
  private static final Set<CauseKind> SYMPTOMS =
      EnumSet.of(
          CauseKind.CRASH,
          CauseKind.RELEASE,
          CauseKind.LIVENESS_PROBE,
          CauseKind.READINESS_PROBE,
          CauseKind.READINESS_GATE,
          CauseKind.INIT_HANGS,
          CauseKind.JOB_FAILED,
          CauseKind.CONFIG_CHANGED,
          CauseKind.UNAVAILABLE);

  private final Situation situation;
  private final Map<String, FoundCause> found = new LinkedHashMap<>();
  private final Map<Workload, List<FoundCause>> ofWorkloads = new HashMap<>();
  private final Set<Workload> finished = new HashSet<>();
  private final Map<Workload, AsksForTheWrongThing> wrongRequests = new HashMap<>();

  CauseSearch(Situation situation, SnapshotMetrics measured) {
    this.situation = situation;
    for (Workload client : situation.path()) {
      AsksForTheWrongThing.of(situation, client).ifPresent(one -> wrongRequests.put(client, one));
    }
    situation.examined().forEach(this::explain);
    situation.calls().stream()
        .filter(call -> call.caller().isEmpty())
        .forEach(call -> flawsOf(call, 0));
    for (ClusterRule rule : Rules.OTHERS) {
      rule.check(situation).filter(this::stands).forEach(suspect -> add(suspect, depthOf(suspect)));
    }
    new MeasuredCauses(measured, found, ofWorkloads).add();
    LoggedCauses logged = new LoggedCauses(situation, found, ofWorkloads);
    logged.addWrongRoute();
    if (found.values().stream().noneMatch(CauseSearch::saysWhereToLook)) {
      new NewErrors(situation).find().ifPresent(this::addAsCauseOfTheFailures);
    } else if (found.values().stream().allMatch(FoundCause::isVague)) {
      new NewErrors(situation).findAround().ifPresent(this::addAsCauseOfTheFailures);
    }
    logged.addIfNothingWasFound();
    if (found.values().stream().noneMatch(FoundCause::mayExplainAnOutage)) {
      new NewErrors(situation).stoppedWork().ifPresent(this::addAsCauseOfTheFailures);
    }
  }

  private boolean stands(Suspect suspect) {
    return Verdict.stands(situation, suspect);
  }

  private static boolean saysWhereToLook(FoundCause cause) {
    return cause.mayExplainAnOutage()
        && (!cause.isVague() || cause.suspect.kind() == CauseKind.DEPENDENCY);
  }

  private void addAsCauseOfTheFailures(Suspect suspect) {
    FoundCause cause = add(suspect, Math.max(0, depthOf(suspect)));
    cause.failsRequests = true;
    ofWorkloads.put(suspect.workload().orElseThrow(), List.of(cause));
  }

  List<FoundCause> all() {
    return List.copyOf(found.values());
  }

  /** A cause was found for what is wrong with it. */
  boolean explains(Workload workload) {
    return !ofWorkloads.getOrDefault(workload, List.of()).isEmpty();
  }

  private int depthOf(Suspect suspect) {
    if (suspect.workload().isPresent()) {
      return situation.depth(suspect.workload().get());
    }
    String asked = situation.cluster().snapshot().asked().of();
    return asked.isEmpty() || asked.equals(suspect.object()) || !situation.subject().wide()
        ? 0
        : -1;
  }

  /**
   * The causes of a workload's failing pods, calls and requests. Calls may go in a circle, which
   * ends where it began.
   */
  private List<FoundCause> explain(Workload workload) {
    List<FoundCause> known = ofWorkloads.putIfAbsent(workload, List.of());
    if (known != null) {
      return known;
    }
    List<FoundCause> causes = new ArrayList<>();
    List<Call> unexplained = new ArrayList<>();
    for (Call call : situation.calls(workload)) {
      List<FoundCause> ofCall = explainCall(workload, call);
      causes.addAll(ofCall);
      if (ofCall.isEmpty() && call.fails()) {
        unexplained.add(call);
      }
    }
    if (causes.isEmpty()) {
      refusal(workload).ifPresent(suspect -> causes.add(add(suspect, situation.depth(workload))));
      unexplained.removeIf(_ -> !causes.isEmpty());
    }
    Optional<Suspect> ofPods =
        Rules.OF_WORKLOADS.stream()
            .flatMap(rule -> rule.check(situation, workload).stream())
            .filter(this::stands)
            .findFirst();
    if (ofPods.isPresent()) {
      causes.addAll(explainPods(workload, ofPods.get(), List.copyOf(causes), unexplained));
    } else if (situation.depth(workload) >= 0 && (causes.isEmpty() || !unexplained.isEmpty())) {
      causes.addAll(explainErrors(workload, unexplained));
    }
    if (!situation.traffic().failing(workload).isEmpty()) {
      tieToFailingRequests(workload, causes);
    }
    causes.retainAll(found.values());
    ofWorkloads.put(workload, causes.stream().distinct().toList());
    finished.add(workload);
    return causes;
  }

  /** Finds why a server refuses the workload, in the logs of both. */
  private Optional<Suspect> refusal(Workload client) {
    return Optional.ofNullable(wrongRequests.get(client))
        .map(AsksForTheWrongThing::suspect)
        .or(() -> CredentialsRejected.byAServer(situation, client))
        .filter(this::stands);
  }

  private boolean answersAWrongRequest(ErrorLine error) {
    return wrongRequests.values().stream().anyMatch(one -> one.errors().contains(error));
  }

  /**
   * An access log rarely names the upstream, so a proxy's failures are put down to whatever fails
   * behind it.
   */
  private void tieToFailingRequests(Workload workload, List<FoundCause> causes) {
    if (causes.stream().allMatch(FoundCause::isVague)) {
      causes.addAll(behind(workload));
    }
    Text failures = Phrases.fails(situation, situation.traffic().failing(workload).getFirst());
    for (FoundCause cause : causes) {
      cause.failsRequests = true;
      cause.symptoms.add(failures);
    }
  }

  private List<FoundCause> behind(Workload workload) {
    return situation.callees(workload).stream()
        .flatMap(backend -> explain(backend).stream())
        .toList();
  }

  private List<Workload> backends(Workload caller, Call call) {
    return situation.backends(call).stream().filter(one -> !one.equals(caller)).toList();
  }

  /**
   * The causes of a call's errors. A flaw that shows in no error is noted, and explains nothing.
   */
  private List<FoundCause> explainCall(Workload caller, Call call) {
    int depth = situation.depth(caller);
    List<FoundCause> flaws = flawsOf(call, depth < 0 ? depth : depth + 1);
    List<Workload> backends = backends(caller, call);
    List<FoundCause> deeper = backends.stream().flatMap(one -> explain(one).stream()).toList();
    if (!call.fails()) {
      return showsWithoutAddress(caller, call, flaws, deeper) ? orElse(flaws, deeper) : List.of();
    }
    List<FoundCause> causes = flaws.isEmpty() ? explainAnswer(caller, call, deeper) : flaws;
    causes.forEach(cause -> cause.symptoms.add(Phrases.logs(call)));
    return causes;
  }

  /**
   * Errors without an address are put down to a dependency that has a flaw, of which nothing
   * serves, or that keeps its clients waiting.
   */
  private boolean showsWithoutAddress(
      Workload caller, Call call, List<FoundCause> flaws, List<FoundCause> deeper) {
    List<ErrorLine> errors = situation.otherErrors(caller);
    if (!flaws.isEmpty() && (call.service().isEmpty() || !errors.isEmpty())) {
      return true;
    }
    boolean nothingServes = backends(caller, call).stream().allMatch(one -> one.ready().isEmpty());
    boolean waits =
        errors.stream()
            .anyMatch(error ->
                error.kind().unanswered() || error.known().filter(KnownError::symptom).isPresent());
    return waits
        && (nothingServes || deeper.stream().anyMatch(cause -> !cause.suspect.error().isEmpty()));
  }

  /**
   * The network path works, so the fault is in the backend, in its response, or in a change to the
   * backend.
   */
  private List<FoundCause> explainAnswer(Workload caller, Call call, List<FoundCause> deeper) {
    int depth = situation.depth(caller);
    if (call.errors().stream().anyMatch(this::answersAWrongRequest)) {
      return deeper;
    }
    Optional<Suspect> known = TableErrors.ofCall(situation, caller, call).filter(this::stands);
    boolean beforeTheBackend =
        known
            .filter(one ->
                !one.isVague()
                    && (one.kind() == CauseKind.REQUEST || one.kind() == CauseKind.CERTIFICATE))
            .isPresent();
    if (depth < 0 || (!deeper.isEmpty() && !beforeTheBackend)) {
      return deeper;
    }
    if (known.filter(one -> !one.isVague()).isPresent()) {
      return List.of(add(known.get(), depth + 1));
    }
    List<FoundCause> changes =
        backends(caller, call).stream()
            .filter(finished::contains)
            .flatMap(backend ->
                ErrorsRemain.check(
                    new ErrorEvidence(
                        situation,
                        backend,
                        List.of(),
                        situation.otherErrors(backend),
                        List.of(call)))
                    .stream())
            .filter(this::stands)
            .map(suspect -> add(suspect, depth + 1))
            .toList();
    known.filter(_ -> changes.isEmpty()).ifPresent(suspect -> add(suspect, depth));
    return changes;
  }

  /** The faults of Services, names and policies on the way of a call. */
  private List<FoundCause> flawsOf(Call call, int depth) {
    Optional<Suspect> first =
        Rules.OF_CALLS.stream().flatMap(rule -> rule.check(situation, call).stream()).findFirst();
    List<FoundCause> flaws = new ArrayList<>();
    for (Suspect suspect :
        Stream.concat(first.stream(), Rules.POLICIES.check(situation, call).stream()).toList()) {
      if (suspect.workload().isEmpty()) {
        call.caller().ifPresent(suspect::in);
      }
      if (stands(
          suspect.breaks(call, !call.address().isLocal() && !situation.isAmongMembers(call)))) {
        flaws.add(add(suspect, depth));
      }
    }
    return flaws;
  }

  private List<FoundCause> explainErrors(Workload workload, List<Call> unexplained) {
    List<ErrorLine> own =
        situation.otherErrors(workload).stream()
            .filter(error -> !answersAWrongRequest(error))
            .toList();
    // What a dependency logs counts only if its callers or users feel it.
    boolean felt =
        situation.depth(workload) == 0 || situation.traffic().fails() || !unexplained.isEmpty();
    if (!felt || (own.isEmpty() && unexplained.isEmpty() && !behind(workload).isEmpty())) {
      return List.of();
    }
    return ErrorsRemain.check(new ErrorEvidence(situation, workload, unexplained, own, List.of()))
        .filter(this::stands)
        .map(suspect -> add(suspect, situation.depth(workload)))
        .stream()
        .toList();
  }

  /** Pods that fail for the same reason as their calls are a symptom of that. */
  private List<FoundCause> explainPods(
      Workload workload, Suspect own, List<FoundCause> ofCalls, List<Call> unexplained) {
    List<FoundCause> reasons = List.of();
    if (mayBeASymptom(workload, own)) {
      reasons = ofCalls.isEmpty() ? explainLastWords(workload, own, unexplained) : ofCalls;
    }
    if (own.kind() == CauseKind.CRASH || own.isASymptom()) {
      reasons = lookBehind(workload, own, reasons);
    }
    reasons.forEach(reason -> reason.symptoms.add(own.summary()));
    if (reasons.isEmpty()) {
      reasons = List.of(add(own, situation.depth(workload)));
    }
    for (FoundCause reason : reasons) {
      reason.ofSubject |= situation.asksAbout(workload);
      if (workload.lacksPods() && reason.suspect.kind() != CauseKind.UNAVAILABLE) {
        reason.symptoms.add(Phrases.available(workload));
      }
    }
    return reasons;
  }

  /** Compares a pod's failure with the changes at its beginning, and with healthy workloads. */
  private List<FoundCause> lookBehind(Workload workload, Suspect own, List<FoundCause> known) {
    Optional<Failure> failure = Failure.of(situation, workload);
    // A server that others use without a failure is not at fault because this client says so.
    List<FoundCause> hearsay =
        known.stream()
            .filter(one -> one.suspect.kind() == CauseKind.SERVER)
            .filter(one -> one.suspect.workload().map(situation::errors).orElseThrow().isEmpty())
            .toList();
    if (failure.isEmpty()
        || known.stream().anyMatch(one -> !one.isVague() && !hearsay.contains(one))) {
      return known;
    }
    Optional<PeerSettings> peers = PeerSettings.of(situation, workload);
    Optional<Suspect> better =
        peers
            .flatMap(one -> one.suspect(failure.get()))
            .or(() ->
                known.isEmpty() && own.isASymptom()
                    ? new NewErrors(situation).behind(failure.get(), own.summary())
                    : Optional.empty());
    if (better.isEmpty()) {
      peers.ifPresent(
          one -> (known.isEmpty() ? own : known.getFirst().suspect).because(one.text()));
      return known;
    }
    found.values().removeAll(hearsay);
    return List.of(add(better.get().at(own.pod(), own.container()), situation.depth(workload)));
  }

  private boolean mayBeASymptom(Workload workload, Suspect own) {
    boolean wrongProbe =
        ProbeFlaw.isOfTheProbe(own.reason())
            || (own.kind() == CauseKind.LIVENESS_PROBE
                && own.proposal().action() == Fix.Action.ROLL_BACK);
    if (!SYMPTOMS.contains(own.kind()) || wrongProbe) {
      return false;
    }
    List<Pod> failing = situation.failing(workload);
    return own.kind() == CauseKind.INIT_HANGS
        || situation.errors(workload).stream().anyMatch(error -> failing.contains(error.pod()));
  }

  /**
   * Finds causes in the logged errors of a program that crashes on a call or reports itself as
   * unhealthy.
   */
  private List<FoundCause> explainLastWords(
      Workload workload, Suspect own, List<Call> unexplained) {
    boolean crashesOnACall =
        own.kind() == CauseKind.CRASH
            && unexplained.stream()
                .flatMap(call -> call.errors().stream())
                .filter(error -> situation.failing(workload).contains(error.pod()))
                .anyMatch(error -> error.kind() != ErrorKind.OTHER);
    boolean reportsItself =
        own.reason().equals(ProbeFlaw.NONE.word())
            && own.proposal().action() != Fix.Action.ROLL_BACK;
    if (!crashesOnACall && !reportsItself) {
      return List.of();
    }
    List<ErrorLine> errors = reportsItself ? situation.otherErrors(workload) : List.of();
    return ErrorsRemain.check(
            new ErrorEvidence(situation, workload, unexplained, errors, List.of()))
        .map(suspect -> suspect.at(own.pod(), own.container()))
        .filter(this::stands)
        .map(suspect -> add(suspect, situation.depth(workload)))
        .stream()
        .toList();
  }

  private static List<FoundCause> orElse(List<FoundCause> first, List<FoundCause> otherwise) {
    return first.isEmpty() ? otherwise : first;
  }

  private FoundCause add(Suspect suspect, int depth) {
    FoundCause cause = found.computeIfAbsent(FoundCause.key(suspect), _ -> new FoundCause(suspect));
    cause.depth = Math.max(cause.depth, depth);
    return cause;
  }
}
