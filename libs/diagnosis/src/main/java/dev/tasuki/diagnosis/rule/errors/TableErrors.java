package dev.tasuki.diagnosis.rule.errors;

import static dev.tasuki.diagnosis.change.TemplateFields.SECURITY_CONTEXT;
import static dev.tasuki.diagnosis.change.TemplateFields.SPEC;
import static dev.tasuki.diagnosis.change.TemplateFields.VOLUMES;
import static dev.tasuki.diagnosis.change.TemplateFields.anyOf;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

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
import java.util.function.Predicate;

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

  /** A rollout, or the kubelet's update of a mounted file, takes effect within this time. */
  private static final Duration TAKES_EFFECT = Duration.ofMinutes(10);

  /** The cause of a call's errors, if the table knows one of them. */
  public static Optional<Suspect> ofCall(Situation situation, Workload caller, Call call) {
    return mostTelling(situation, caller, call.errors())
        .flatMap(error -> new TableErrors(situation, caller, error, Optional.of(call)).suspect());
  }

  /** Of the errors that have a row, go on, and are not too few to count. */
  static Optional<ErrorLine> mostTelling(
      Situation situation, Workload workload, List<ErrorLine> errors) {
    List<Pod> failing = situation.failing(workload);
    Predicate<ErrorLine> countsAlone =
        error -> failing.contains(error.pod()) || beganWithTheHarm(situation, error);
    Map<Optional<KnownError>, List<ErrorLine>> byRow =
        errors.stream()
            .filter(error -> error.known().isPresent() && !error.isFaultOf(AtFault.NETWORK))
            .filter(countsAlone.or(error -> isSerious(situation, error)))
            .collect(groupingBy(ErrorLine::known, LinkedHashMap::new, toList()));
    Predicate<List<ErrorLine>> enough =
        same -> ErrorLine.count(same) >= ErrorLine.TELLING || same.stream().anyMatch(countsAlone);
    return ErrorLine.mostTelling(
        byRow.values().stream().filter(enough).flatMap(List::stream).toList());
  }

  /** While no request is seen to fail, a warning or a symptom is only a lead. */
  private static boolean isSerious(Situation situation, ErrorLine error) {
    LogLevel level = error.event().level();
    boolean grave = error.namesACause() && level != LogLevel.INFO && level != LogLevel.WARNING;
    return error.event().goesOn(situation.now()) && (grave || situation.traffic().fails());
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
    KnownError row = row();
    Optional<Suspect> found =
        switch (row.fault()) {
          case SERVER ->
              row.symptom() && row.ports().isEmpty()
                  ? Optional.empty()
                  : Optional.of(ofServer(CauseKind.SERVER));
          case CONNECTIONS -> Optional.of(ofConnections());
          case VOLUME -> Optional.of(ofVolume());
          case CERTIFICATE -> Optional.of(ofCertificate());
          case CREDENTIALS -> ofCredentials();
          case CALLER, INPUT ->
              error.isOfOwnServer(workload)
                  ? Optional.empty()
                  : Optional.of(withNewcomers(ofItself(CauseKind.REQUEST)));
          case CONFIGURATION -> Optional.of(ofItself(CauseKind.CONFIGURATION));
          case PROGRAM -> Optional.of(ofItself(CauseKind.PROGRAM));
          case NETWORK, NORMAL -> Optional.empty();
        };
    return found
        .map(suspect -> suspect.known(row).restsOn(List.of(error)))
        .map(suspect -> row.namesACause() ? suspect : suspect.vague());
  }

  private KnownError row() {
    return error.known().orElseThrow();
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
    return situation.callees(called).stream()
        .filter(server ->
            situation.errors(server).stream()
                .anyMatch(own -> own.known().equals(error.known()) && own.isOfOwnServer(server)))
        .findFirst()
        .orElse(called);
  }

  private Suspect ofServer(CauseKind kind) {
    Optional<Workload> server = server();
    if (server.isPresent()) {
      return withNewcomers(withChange(inWorkload(kind, server.get()), server.get(), SPEC));
    }
    Text where =
        call.map(one -> Text.of("diagnosis.server-at", one.address(), workload))
            .orElseGet(() -> Text.of("diagnosis.server-of", workload));
    ApiObject object = call.flatMap(Call::service).orElse(workload.resource());
    return explained(kind, object.namespace(), object.id(), where, workload);
  }

  /** All clients of one server are one cause, which has the name of its Service. */
  private Suspect ofConnections() {
    Optional<ApiObject> service =
        server().flatMap(one -> situation.services().of(one).stream().findFirst());
    if (service.isEmpty()) {
      return ofServer(CauseKind.CONNECTION_LIMIT);
    }
    Text summary = Text.of("diagnosis.connections", service.get());
    Text next = Phrases.next(row(), Optional.empty(), Optional.empty());
    return withNewcomers(
        new Suspect(CauseKind.CONNECTION_LIMIT, service.get(), summary)
            .in(workload)
            .because(workload, error)
            .advise(Phrases.sentences(Text.of("diagnosis.connections-advice"), next)));
  }

  private Suspect ofVolume() {
    if (call.isPresent() && server().isEmpty()) {
      return ofServer(CauseKind.VOLUME);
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
      return withChange(full.get().because(row().meaning()), owner, VOLUMES);
    }
    List<ApiObject> claims =
        owner.live().stream()
            .map(Pod::resource)
            .flatMap(situation.cluster()::claims)
            .distinct()
            .toList();
    Suspect suspect =
        inWorkload(CauseKind.VOLUME, owner)
            .because(
                claims.isEmpty() ? Text.EMPTY : Text.of("diagnosis.mounts", Phrases.some(claims)));
    return withChange(suspect, owner, anyOf(VOLUMES, SECURITY_CONTEXT));
  }

  /** Either side may have changed: the server its certificate, or the client what it trusts. */
  private Suspect ofCertificate() {
    Optional<Workload> server = server();
    Optional<ConfigEdit> serverEdit = server.flatMap(this::changedJustBefore);
    Optional<ConfigEdit> clientEdit = changedJustBefore(workload);
    if (clientEdit.isPresent() && serverEdit.isEmpty()) {
      ApiObject trust = clientEdit.get().source();
      Text where = Text.of("diagnosis.trust-of", workload, trust);
      return explained(CauseKind.CERTIFICATE, trust.namespace(), trust.id(), where, workload)
          .because(clientEdit.get().text());
    }
    List<String> secrets = server.map(TableErrors::likelyCertificates).orElse(List.of());
    if (server.isEmpty() || secrets.size() != 1) {
      return ofServer(CauseKind.CERTIFICATE);
    }
    Workload owner = server.get();
    Text where = Text.of("diagnosis.certificate-of", owner, secrets.getFirst());
    return explained(CauseKind.CERTIFICATE, owner.namespace(), secrets.getFirst(), where, owner)
        .because(serverEdit.map(ConfigEdit::text).orElse(Text.EMPTY));
  }

  private static List<String> likelyCertificates(Workload server) {
    List<String> mounted = new ArrayList<>(PodSetting.secrets(server));
    mounted.removeAll(PodSetting.environment(server));
    return mounted.size() == 1
        ? mounted
        : mounted.stream().filter(id -> id.matches(".*(tls|ssl|cert).*")).toList();
  }

  /** A server's log does not say which workload it has rejected. */
  private Optional<Suspect> ofCredentials() {
    if (error.isOfOwnServer(workload)) {
      return Optional.empty();
    }
    Text summary = Text.of("diagnosis.known", workload, row().meaning());
    return Optional.of(
        CredentialsRejected.suspect(situation, workload, server().stream().toList(), summary)
            .because(workload, error));
  }

  private Suspect ofItself(CauseKind kind) {
    return withChange(inWorkload(kind, workload), workload, SPEC);
  }

  private Suspect inWorkload(CauseKind kind, Workload atFault) {
    String name = atFault.toString();
    return explained(kind, atFault.namespace(), name, Text.literal(name), atFault);
  }

  private Suspect explained(
      CauseKind kind, String namespace, String object, Text where, Workload atFault) {
    return new Suspect(kind, namespace, object, Text.of("diagnosis.known", where, row().meaning()))
        .in(atFault)
        .because(workload, error)
        .advise(Phrases.next(error, atFault.live().stream().findFirst(), call.map(Call::address)));
  }

  /** When the error began, or else the failures that it goes with. */
  private Instant onset() {
    return error.event().surged()
        ? error.since()
        : situation.traffic().onset().orElse(error.since());
  }

  private Optional<ConfigEdit> changedJustBefore(Workload changed) {
    return ConfigEdit.of(situation, changed)
        .filter(edit -> isJustBefore(edit.at()) && !edit.pods().isEmpty())
        .findFirst();
  }

  /** Times of the API are in whole seconds. */
  private boolean isJustBefore(Instant change) {
    return !onset().plusSeconds(1).isBefore(change) && onset().isBefore(change.plus(TAKES_EFFECT));
  }

  /**
   * Names what was changed just before the error. A rollback is proposed only for a fault of the
   * program or its settings.
   */
  private Suspect withChange(Suspect suspect, Workload changed, TemplateFields fields) {
    Optional<ConfigEdit> edit = changedJustBefore(changed);
    Optional<WorkloadRelease> release =
        situation
            .recentRelease(changed, fields)
            .filter(one -> isJustBefore(one.at()))
            .filter(one -> edit.filter(later -> later.at().isAfter(one.at())).isEmpty());
    if (release.isEmpty()) {
      return suspect.because(edit.map(ConfigEdit::text).orElse(Text.EMPTY));
    }
    boolean fromItsStart = !error.event().surged() && release.get().pods().contains(error.pod());
    boolean undoable =
        suspect.kind() != CauseKind.SERVER
            && (suspect.kind() != CauseKind.VOLUME || fromItsStart)
            && error.namesACause();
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
        Duration lead = Duration.ofSeconds(Duration.between(started, onset).toSeconds());
        suspect.because(Text.of("diagnosis.newcomer", other, DurationText.write(lead)));
      }
    }
    return suspect;
  }
}
