package dev.tasuki.diagnosis.rule.errors;

import static dev.tasuki.diagnosis.change.TemplateFields.SECURITY_CONTEXT;
import static dev.tasuki.diagnosis.change.TemplateFields.SPEC;
import static dev.tasuki.diagnosis.change.TemplateFields.VOLUMES;
import static dev.tasuki.diagnosis.change.TemplateFields.anyOf;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.errors.AtFault;
import dev.tasuki.diagnosis.errors.KnownError;
import dev.tasuki.diagnosis.log.LogLevel;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.ConfigEdit;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.node.ClaimFull;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Follows an error that the table knows to whoever is at fault.
 *
 * @param workload the one that logs it
 * @param call the call that fails with it, if that is known
 */
public record TableErrors(
    Situation situation, Workload workload, ErrorLine error, Optional<Call> call) {
  /** A client that started so shortly before a server's errors may have brought them. */
  private static final Duration NEWCOMER = Duration.ofMinutes(2);

  /** The cause of a call's errors, if the table knows one of them. */
  public static Optional<Suspect> ofCall(Situation situation, Workload caller, Call call) {
    return mostTelling(situation, caller, call.errors())
        .filter(_ -> situation.mayDoHarm(caller))
        .flatMap(error -> new TableErrors(situation, caller, error, Optional.of(call)).suspect());
  }

  /** Of the errors that have a row, go on, and are not too few to count. */
  static Optional<ErrorLine> mostTelling(
      Situation situation, Workload workload, List<ErrorLine> errors) {
    List<Pod> failing = situation.failing(workload);
    Map<KnownError, List<ErrorLine>> byRow = new LinkedHashMap<>();
    for (ErrorLine error : errors) {
      if (failing.contains(error.pod())
          || beganWithTheHarm(situation, error)
          || (error.event().goesOn(situation.now()) && isSerious(situation, error))) {
        error
            .known()
            .filter(row -> row.fault() != AtFault.NETWORK)
            .ifPresent(row -> byRow.computeIfAbsent(row, _ -> new ArrayList<>()).add(error));
      }
    }
    return ErrorLine.mostTelling(
        byRow.values().stream()
            .filter(
                same ->
                    ErrorLine.count(same) >= ErrorLine.TELLING
                        || same.stream()
                            .anyMatch(
                                error ->
                                    failing.contains(error.pod())
                                        || beganWithTheHarm(situation, error)))
            .flatMap(List::stream)
            .toList());
  }

  /** While no request is seen to fail, a warning or a symptom is only a lead. */
  private static boolean isSerious(Situation situation, ErrorLine error) {
    LogLevel level = error.event().level();
    return situation.traffic().fails()
        || (error.namesACause() && level != LogLevel.INFO && level != LogLevel.WARNING);
  }

  /** A server says only once that it has begun to refuse. */
  private static boolean beganWithTheHarm(Situation situation, ErrorLine error) {
    return error.namesACause()
        && !error.isFaultOf(AtFault.PROGRAM)
        && situation
            .traffic()
            .onset()
            .filter(onset -> Duration.between(error.since(), onset).abs().toSeconds() <= 30)
            .isPresent();
  }

  /** A change of the workload that logs it would not bring it about. */
  static boolean isAnothersFault(Workload workload, ErrorLine error) {
    return error.namesACause()
        && (error.isFaultOf(AtFault.SERVER) || error.isFaultOf(AtFault.CONNECTIONS))
        && !error.isOfOwnServer(workload);
  }

  Optional<Suspect> suspect() {
    KnownError row = error.known().orElseThrow();
    Optional<Suspect> found =
        switch (row.fault()) {
          case SERVER ->
              row.symptom() && row.ports().isEmpty()
                  ? Optional.empty()
                  : Optional.of(ofServer(CauseKind.SERVER, row));
          case CONNECTIONS -> Optional.of(ofConnections(row));
          case VOLUME -> Optional.of(ofVolume(row));
          case CERTIFICATE -> Optional.of(ofCertificate(row));
          case CREDENTIALS -> ofCredentials(row);
          case CALLER, INPUT ->
              error.isOfOwnServer(workload)
                  ? Optional.empty()
                  : Optional.of(withNewcomers(ofItself(CauseKind.REQUEST, row)));
          case CONFIGURATION -> Optional.of(ofItself(CauseKind.CONFIGURATION, row));
          case PROGRAM -> Optional.of(ofItself(CauseKind.PROGRAM, row));
          case NETWORK, NORMAL -> Optional.empty();
        };
    return found.map(
        suspect -> row.namesACause() ? suspect.known(row) : suspect.known(row).vague());
  }

  /** The workload that answers with the error; absent if it is outside, or not known. */
  private Optional<Workload> server() {
    if (error.isOfOwnServer(workload)) {
      return Optional.of(workload);
    }
    return call.flatMap(one -> situation.backends(one).stream().findFirst())
        .map(this::behindItsProxy);
  }

  /** A proxy passes on the errors of its server, which logs them too. */
  private Workload behindItsProxy(Workload called) {
    return situation.calls(called).stream()
        .flatMap(onward -> situation.backends(onward).stream())
        .filter(
            server ->
                situation.errors(server).stream()
                    .anyMatch(
                        own -> own.known().equals(error.known()) && own.isOfOwnServer(server)))
        .findFirst()
        .orElse(called);
  }

  private Suspect ofServer(CauseKind kind, KnownError row) {
    Optional<Workload> server = server();
    if (server.isEmpty()) {
      Text where =
          call.map(one -> Text.of("diagnosis.server-at", one.address(), workload))
              .orElseGet(() -> Text.of("diagnosis.server-of", workload));
      return explained(
          kind, call.flatMap(Call::service).orElse(workload.resource()), where, row, workload);
    }
    Suspect suspect =
        explained(
            kind,
            server.get().resource(),
            Text.literal(server.get().toString()),
            row,
            server.get());
    return withNewcomers(withChange(suspect, server.get(), SPEC));
  }

  /** All clients of one server are one cause, which has the name of its Service. */
  private Suspect ofConnections(KnownError row) {
    Optional<ApiObject> service =
        server().flatMap(one -> situation.services().of(one).stream().findFirst());
    if (service.isEmpty()) {
      return ofServer(CauseKind.CONNECTION_LIMIT, row);
    }
    Suspect suspect =
        new Suspect(
                CauseKind.CONNECTION_LIMIT,
                service.get(),
                Text.of("diagnosis.connections", service.get()))
            .in(workload)
            .because(Phrases.logs(workload, error))
            .advise(
                Phrases.sentences(
                    Text.of("diagnosis.connections-advice"),
                    Phrases.next(row, Optional.empty(), Optional.empty())));
    return withNewcomers(suspect);
  }

  private Suspect ofVolume(KnownError row) {
    if (call.isPresent() && server().isEmpty()) {
      return ofServer(CauseKind.VOLUME, row);
    }
    Workload owner = server().orElse(workload);
    // A server's own log says more of its disk than what it tells its clients.
    Optional<Suspect> full =
        situation.errors(owner).stream()
            .filter(_ -> !owner.equals(workload) || error.isOfOwnServer(owner))
            .flatMap(own -> ClaimFull.of(situation, owner, owner, own).stream())
            .findFirst()
            .or(() -> ClaimFull.of(situation, owner, workload, error));
    if (full.isPresent()) {
      return withChange(full.get().because(row.meaning()), owner, VOLUMES);
    }
    List<ApiObject> claims =
        owner.live().stream()
            .flatMap(
                pod -> pod.resource().at("/spec/volumes").findValuesAsText("claimName").stream())
            .flatMap(
                name ->
                    situation
                        .cluster()
                        .find("PersistentVolumeClaim", owner.namespace(), name)
                        .stream())
            .distinct()
            .toList();
    Suspect suspect =
        explained(CauseKind.VOLUME, owner.resource(), Text.literal(owner.toString()), row, owner)
            .because(
                claims.isEmpty() ? Text.EMPTY : Text.of("diagnosis.mounts", Phrases.some(claims)));
    return withChange(suspect, owner, anyOf(VOLUMES, SECURITY_CONTEXT));
  }

  /** Either side may have changed: the server its certificate, or the client what it trusts. */
  private Suspect ofCertificate(KnownError row) {
    Optional<Workload> server = server();
    Optional<ConfigEdit> ofClient = changedJustBefore(workload);
    if (ofClient.isPresent() && server.flatMap(this::changedJustBefore).isEmpty()) {
      return explained(
              CauseKind.CERTIFICATE,
              ofClient.get().source(),
              Text.of("diagnosis.trust-of", workload, ofClient.get().source()),
              row,
              workload)
          .because(Phrases.changed(situation, ofClient.get().change()));
    }
    if (server.isEmpty()) {
      return ofServer(CauseKind.CERTIFICATE, row);
    }
    List<String> secrets =
        PodSetting.sources(server.get()).stream()
            .filter(
                id ->
                    id.startsWith("Secret/") && !PodSetting.environment(server.get()).contains(id))
            .toList();
    List<String> likely =
        secrets.size() == 1
            ? secrets
            : secrets.stream().filter(id -> id.matches(".*(tls|ssl|cert).*")).toList();
    if (likely.size() != 1) {
      return ofServer(CauseKind.CERTIFICATE, row);
    }
    Text where = Text.of("diagnosis.certificate-of", server.get(), likely.getFirst());
    Suspect suspect =
        new Suspect(
            CauseKind.CERTIFICATE,
            server.get().namespace(),
            likely.getFirst(),
            Text.of("diagnosis.known", where, row.meaning()));
    return withEvidence(suspect, row, server.get())
        .because(
            changedJustBefore(server.get())
                .map(edit -> Phrases.changed(situation, edit.change()))
                .orElse(Text.EMPTY));
  }

  /** A server's log does not say which workload it has rejected. */
  private Optional<Suspect> ofCredentials(KnownError row) {
    if (error.isOfOwnServer(workload)) {
      return Optional.empty();
    }
    return Optional.of(
        CredentialsRejected.suspect(
                situation,
                workload,
                server().stream().toList(),
                Text.of("diagnosis.known", workload, row.meaning()))
            .because(Phrases.logs(workload, error)));
  }

  private Suspect ofItself(CauseKind kind, KnownError row) {
    return withChange(
        explained(kind, workload.resource(), Text.literal(workload.toString()), row, workload),
        workload,
        SPEC);
  }

  private Suspect explained(
      CauseKind kind, ApiObject object, Text where, KnownError row, Workload atFault) {
    return withEvidence(
        new Suspect(kind, object, Text.of("diagnosis.known", where, row.meaning())), row, atFault);
  }

  private Suspect withEvidence(Suspect suspect, KnownError row, Workload atFault) {
    Text next = Phrases.next(row, atFault.live().stream().findFirst(), call.map(Call::address));
    return suspect
        .in(atFault)
        .because(Phrases.logs(workload, error))
        .advise(
            next.isEmpty()
                ? Text.of(
                    "diagnosis.read-log", error.pod(), error.container(), workload.namespace())
                : next);
  }

  /** When the error began, or else the failures that it goes with. */
  private Instant onset() {
    return error.event().surged()
        ? error.since()
        : situation.traffic().onset().orElse(error.since());
  }

  private Optional<ConfigEdit> changedJustBefore(Workload changed) {
    return ConfigEdit.of(situation, changed)
        .filter(
            edit ->
                ErrorEvidence.follows(edit.at(), onset())
                    && edit.stale().size() < changed.live().size())
        .findFirst();
  }

  /**
   * Names what was changed just before the error. A rollback is proposed only for a fault of the
   * program or its settings.
   */
  private Suspect withChange(Suspect suspect, Workload changed, TemplateFields fields) {
    Optional<ConfigEdit> edit = changedJustBefore(changed);
    Optional<WorkloadRelease> release =
        WorkloadRelease.of(situation.cluster(), changed)
            .filter(
                one ->
                    one.touches(fields)
                        && ErrorEvidence.follows(one.at(), onset())
                        && edit.filter(later -> later.at().isAfter(one.at())).isEmpty());
    if (release.isEmpty()) {
      return suspect.because(
          edit.map(one -> Phrases.changed(situation, one.change())).orElse(Text.EMPTY));
    }
    boolean fromItsStart =
        !error.event().surged()
            && release.get().pods().contains(error.pod())
            && situation.traffic().fails();
    boolean undoable =
        suspect.kind() != CauseKind.SERVER
            && (suspect.kind() != CauseKind.VOLUME || fromItsStart)
            && error.namesACause()
            && (fromItsStart
                || situation.traffic().onset().isPresent()
                || new NewErrors(situation).beganWithTheReleaseOf(changed));
    return undoable
        ? suspect.blame(situation, changed, release.get(), fields)
        : suspect.because(Phrases.released(situation, changed, release.get(), fields));
  }

  /**
   * A Job or new workload that holds locks or connections, or has changed the schema, logs no error
   * itself.
   */
  private Suspect withNewcomers(Suspect suspect) {
    Instant onset = onset();
    for (Workload other :
        situation.workloads().stream().sorted(Comparator.comparing(one -> !one.isJob())).toList()) {
      Instant started =
          ApiFields.latest(other.pods().stream().map(pod -> pod.resource().created()));
      boolean justBefore = started.isAfter(onset.minus(NEWCOMER)) && !started.isAfter(onset);
      if (justBefore
          && other.namespace().equals(workload.namespace())
          && !other.equals(workload)
          && situation.services().of(other).isEmpty()) {
        suspect.because(
            Text.of(
                "diagnosis.newcomer",
                other,
                DurationText.write(
                    Duration.ofSeconds(Duration.between(started, onset).toSeconds()))));
      }
    }
    return suspect;
  }
}
