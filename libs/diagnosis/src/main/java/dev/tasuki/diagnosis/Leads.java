package dev.tasuki.diagnosis;

import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.Lead;
import dev.tasuki.diagnosis.errors.KnownError;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.PodHealth;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.RecentChange;
import dev.tasuki.diagnosis.rule.metrics.MetricLeads;
import dev.tasuki.diagnosis.rule.metrics.SnapshotMetrics;
import dev.tasuki.diagnosis.rule.network.ServiceMissing;
import dev.tasuki.diagnosis.snapshot.ApiEvent;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what is worth a look although no rule explains it. */
record Leads(Situation situation, Cluster cluster, CauseSearch search, Set<String> blamed) {
  private static final int MOST = 8;
  private static final int ERRORS = 4;
  private static final Duration FRESH = Duration.ofMinutes(10);

  /** By the conventions of the Kubernetes API, these are True when all is well. */
  private static final Pattern GOOD =
      Pattern.compile(
          ".*(Ready|Available|Healthy|Synced|Succeeded|Accepted|Programmed|ResolvedRefs|Reconciled|Established|Valid)");

  private static final Pattern BAD = Pattern.compile(".*(Degraded|Failed|Failure|Stalled|Error)");

  /** The rules read the conditions of these. */
  private static final Set<String> JUDGED =
      Set.of(
          "Pod",
          "Deployment",
          "ReplicaSet",
          "StatefulSet",
          "DaemonSet",
          "Job",
          "HorizontalPodAutoscaler",
          "PodDisruptionBudget");

  /** An object, and what was seen of it. */
  record Seen(String namespace, String object, Text text) {
    Seen(ApiObject object, Text text) {
      this(object.namespace(), object.id(), text);
    }

    Lead typed() {
      return new Lead(namespace, ShortText.of(object, 400), text.rendered());
    }
  }

  static List<Seen> of(SnapshotMetrics measured, CauseSearch search, List<FoundCause> shown) {
    Situation situation = measured.situation();
    Set<String> blamed = search.all().stream().map(one -> one.suspect.object()).collect(toSet());
    Leads leads = new Leads(situation, situation.cluster(), search, blamed);
    return Stream.of(
            leads.unusableRows(),
            Neighbours.beside(situation, shown).stream(),
            leads.errors(),
            leads.ofMetrics(measured),
            leads.conditions(),
            leads.warnings(),
            ObjectLeads.of(situation, blamed),
            leads.danglingAddresses())
        .flatMap(some -> some)
        .limit(MOST)
        .toList();
  }

  private Stream<Seen> ofMetrics(SnapshotMetrics measured) {
    Set<String> seen = new HashSet<>(blamed);
    return situation.path().stream()
        .filter(one -> !search.explains(one))
        .flatMap(one -> MetricLeads.of(measured, one).stream())
        .filter(one -> seen.add(one.object()))
        .limit(ERRORS)
        .map(one -> new Seen(one.namespace(), one.object(), one.text()));
  }

  private Stream<Seen> unusableRows() {
    return situation.knowledge().mistakes().stream()
        .map(one ->
            new Seen(
                one.source(),
                Text.of("diagnosis.rows-unusable", one.file(), one.source(), one.why())));
  }

  /** Those that began last come first. */
  private Stream<Seen> errors() {
    Comparator<Map.Entry<Workload, ErrorLine>> order =
        Map.Entry.comparingByValue(
            Comparator.comparing((ErrorLine error) -> !error.event().surged())
                .thenComparing(error -> error.kind() == ErrorKind.ANSWER));
    return situation.path().stream()
        .filter(one -> !search.explains(one))
        .filter(one -> !new PodHealth(situation).isSettling(one) || situation.mayDoHarm(one))
        .flatMap(one -> unexplained(one).map(error -> Map.entry(one, error)).stream())
        .filter(one -> !isEvidence(one.getKey(), one.getValue()))
        .sorted(order)
        .limit(ERRORS)
        .map(one -> ofError(one.getKey(), one.getValue()));
  }

  private Optional<ErrorLine> unexplained(Workload workload) {
    List<ErrorLine> errors =
        situation.errors(workload).stream()
            .filter(error -> error.event().answers().isEmpty() && !isOfACause(error))
            .filter(error -> error.event().surged() || situation.mayDoHarm(workload))
            .toList();
    return ErrorLine.count(errors) < ErrorLine.TELLING
        ? Optional.empty()
        : ErrorLine.mostTelling(errors);
  }

  /** The cause may be in another workload than the one that logs its effect. */
  private boolean isEvidence(Workload workload, ErrorLine error) {
    Text quoted = Phrases.logsWithReason(situation, workload, error);
    return search.all().stream().anyMatch(one -> one.suspect.evidence().contains(quoted));
  }

  /** A server logs the error that its caller reports, so that one error is seen twice. */
  private boolean isOfACause(ErrorLine error) {
    String row = error.known().map(KnownError::id).orElse("");
    return !row.isEmpty() && search.all().stream().anyMatch(one -> one.suspect.error().equals(row));
  }

  private Seen ofError(Workload workload, ErrorLine error) {
    Text meaning = error.known().map(KnownError::meaning).orElse(Text.EMPTY);
    Text next = Phrases.next(error, Optional.of(error.pod()), Optional.empty());
    return new Seen(
        workload.resource(),
        Phrases.sentences(Phrases.logs(workload, error), meaning, unprovedChange(workload), next));
  }

  /** Names a recent change that nothing ties to the errors; empty if there is none. */
  private Text unprovedChange(Workload workload) {
    return RecentChange.of(situation, workload)
        .findFirst()
        .map(RecentChange::text)
        .map(change -> Text.join(" ", change, Text.of("diagnosis.change-unproved")))
        .orElse(Text.EMPTY);
  }

  private Stream<Seen> conditions() {
    return cluster.snapshot().objects().stream()
        .filter(one -> one.namespace().equals(situation.namespace()))
        .filter(one -> !JUDGED.contains(one.kind()) && isOfInterest(one.id()))
        .flatMap(one -> badCondition(one).stream());
  }

  private static Optional<Seen> badCondition(ApiObject object) {
    for (JsonNode condition :
        object.at("/status").findValues("conditions").stream()
            .flatMap(list -> ApiFields.list(list).stream())
            .toList()) {
      String type = condition.path("type").asText();
      String status = condition.path("status").asText();
      if ((status.equals("False") && GOOD.matcher(type).matches())
          || (status.equals("True") && BAD.matcher(type).matches())) {
        String words =
            condition.path("reason").asText() + ": " + condition.path("message").asText();
        Text said = Phrases.quoted(words.replaceAll("^: |: $", ""));
        Text text =
            Text.of("diagnosis.lead-condition", object, ShortText.of(type, 80), status, said);
        return Optional.of(new Seen(object, text));
      }
    }
    return Optional.empty();
  }

  /** The latest of each object. */
  private Stream<Seen> warnings() {
    Set<String> seen = new HashSet<>();
    return cluster
        .events(situation.namespace())
        .filter(event -> event.isWarning() && situation.within(FRESH, event.at()))
        .filter(event -> isOpen(event) && seen.add(event.object()))
        .map(this::ofWarning);
  }

  private Seen ofWarning(ApiEvent event) {
    Text said = Phrases.quoted(event.resource().text("/reason") + ": " + event.message());
    Text text = Text.of("diagnosis.lead-warning", event.object(), situation.age(event.at()), said);
    return new Seen(situation.namespace(), event.object(), text);
  }

  /** Whether the problem that the event reports is neither over nor explained. */
  private boolean isOpen(ApiEvent event) {
    Optional<ApiObject> object = cluster.find(situation.namespace(), event.object());
    boolean ofResizing = event.resource().text("/reason").contains("Resize");
    return switch (event.resource().text("/involvedObject/kind")) {
      case "Pod" -> object.map(Pod::new).filter(pod -> isOpenOf(pod, event)).isPresent();
      case "Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job", "Endpoints" -> false;
      case "PersistentVolumeClaim" ->
          isOfInterest(event.object())
              && object
                  .filter(claim -> ofResizing || !claim.text("/status/phase").equals("Bound"))
                  .isPresent();
      default -> isOfInterest(event.object());
    };
  }

  /** A starting pod fails its probes, so only repeated events after the pod became Ready count. */
  private boolean isOpenOf(Pod pod, ApiEvent event) {
    boolean unexplained =
        situation.path().stream()
            .anyMatch(one -> one.pods().contains(pod) && !search.explains(one));
    return unexplained
        && pod.ready()
        && event.at().isAfter(pod.readySince().plusSeconds(30))
        && event.resource().number("/count") >= ErrorLine.TELLING;
  }

  private boolean isOfInterest(String object) {
    return !blamed.contains(object)
        && (situation.subject().wide() || cluster.snapshot().asked().of().equals(object));
  }

  /**
   * An address may belong to a disabled feature, so it is reported only if it looks mistyped or a
   * failure has no known cause.
   */
  private Stream<Seen> danglingAddresses() {
    boolean wanted =
        search.all().stream().allMatch(FoundCause::isVague)
            && (situation.traffic().fails() || !situation.subject().wide());
    return situation.calls().stream()
        .filter(call -> ServiceMissing.dangles(situation, call))
        .filter(call -> wanted || ServiceMissing.looksMistyped(situation, call))
        .filter(call -> !search.explains(call.caller().orElseThrow()))
        .map(Leads::ofAddress);
  }

  private static Seen ofAddress(Call call) {
    Workload caller = call.caller().orElseThrow();
    Text setting = call.setting().orElseThrow().text();
    return new Seen(
        caller.resource(), Text.of("diagnosis.lead-address", caller, setting, call.address()));
  }
}
