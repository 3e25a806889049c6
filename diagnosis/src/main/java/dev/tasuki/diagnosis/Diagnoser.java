package dev.tasuki.diagnosis;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.ManagedBy;
import dev.tasuki.catalogue.kubernetes.diagnosis.Bilingual;
import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import dev.tasuki.catalogue.kubernetes.diagnosis.Lead;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.diagnosis.aws.AwsResources;
import dev.tasuki.diagnosis.change.Difference;
import dev.tasuki.diagnosis.change.Timeline;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.metrics.SnapshotMetrics;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The answer for a snapshot. It depends on nothing else, so the same snapshot gives the same
 * answer.
 */
public final class Diagnoser {
  private static final int LISTED = 6;
  private static final ManagedBy NOBODY = new ManagedBy("", "", "");

  private final Situation situation;
  private final Cluster cluster;
  private final List<FoundCause> causes;
  private final List<String> more;
  private final Harm harm;
  private final List<Leads.Seen> leads;

  /** Of the first related cause that Argo CD or Flux deploys. */
  private final IdentityHashMap<Suspect, FaultOrigin> origins = new IdentityHashMap<>();

  private Diagnoser(Snapshot snapshot) {
    situation = new Situation(snapshot);
    cluster = situation.cluster();
    SnapshotMetrics measured = new SnapshotMetrics(situation);
    CauseSearch search = new CauseSearch(situation, measured);
    Ranking ranked = Ranking.of(search.all());
    harm = Harm.of(situation, measured);
    leads = Leads.of(measured, search);
    causes = ranked.shown();
    more = ranked.more().stream().map(one -> one.suspect.object()).toList();
  }

  public static Diagnose.Output of(Snapshot snapshot) {
    return new Diagnoser(snapshot).output();
  }

  /** The same, with the origin of one fix that Argo CD or Flux would revert. */
  public static Diagnose.Output of(Snapshot snapshot, Function<Fix, FaultOrigin> tracing) {
    Diagnoser diagnoser = new Diagnoser(snapshot);
    diagnoser.causes.stream()
        .filter(
            cause ->
                cause.depth >= 0 && diagnoser.manager(cause.suspect).tool().matches("argocd|flux"))
        .findFirst()
        .ifPresent(
            cause -> diagnoser.origins.put(cause.suspect, tracing.apply(toTrace(cause.suspect))));
    return diagnoser.output();
  }

  /**
   * The cluster may not know what a ConfigMap held before the edit that is blamed, but Git does.
   */
  private static Fix toTrace(Suspect suspect) {
    Fix fix = suspect.proposal().typed(Text.EMPTY);
    boolean edited =
        suspect.kind() == CauseKind.CONFIG_CHANGED && suspect.object().startsWith("ConfigMap/");
    return edited && fix.action() == Fix.Action.MANUAL
        ? new Fix(
            Fix.Action.SET_FIELD,
            suspect.namespace(),
            suspect.object(),
            "",
            0,
            0,
            "/data",
            "",
            "",
            false,
            List.of(),
            "",
            fix.text(),
            fix.title())
        : fix;
  }

  private FaultOrigin origin(Suspect suspect) {
    return origins.getOrDefault(suspect, FaultOrigin.UNKNOWN);
  }

  private List<Text> evidence(Suspect suspect) {
    Text commit = origin(suspect).commit();
    return Stream.concat(
            commit.isEmpty() ? Stream.empty() : Stream.of(commit), suspect.evidence().stream())
        .toList();
  }

  private Diagnose.Output output() {
    Optional<Workload> workload = situation.subject().workload();
    List<ApiObject> services =
        situation.calls().stream()
            .filter(call -> call.caller().map(situation::depth).orElse(0) >= 0)
            .flatMap(call -> call.service().stream())
            .distinct()
            .toList();
    List<Change> changes = changes(services);
    return new Diagnose.Output(
        workload.map(Workload::toString).orElse(""),
        workload.map(Workload::desired).orElse(0L),
        workload.map(Workload::available).orElse(0L),
        causes.stream().map(this::cause).toList(),
        Bilingual.of(finding(services)),
        Bilingual.of(details(services, changes)),
        changes,
        Stream.concat(situation.path().stream().map(Workload::resource), services.stream())
            .map(ApiObject::key)
            .limit(50)
            .toList(),
        cluster.snapshot().unread().stream().limit(20).toList(),
        AwsResources.of(situation),
        more.size(),
        more.stream().limit(20).toList(),
        harm.seen(),
        Bilingual.of(harm.text()),
        leads.stream()
            .map(
                one ->
                    new Lead(
                        one.namespace(), ShortText.of(one.object(), 400), Bilingual.of(one.text())))
            .toList(),
        Stream.concat(
                harm.series().stream(),
                causes.stream().flatMap(one -> one.suspect.series().stream()))
            .distinct()
            .limit(4)
            .toList(),
        missingSignals().stream().map(Signal::word).toList(),
        cluster.snapshot().unchecked().stream().limit(10).toList(),
        causes.stream()
            .filter(FoundCause::isRelated)
            .findFirst()
            .map(first -> FaultRoute.of(situation, first.suspect))
            .orElse(List.of()));
  }

  /** The calls and limits only serve other signals. */
  private List<Signal> missingSignals() {
    Set<Signal> missing =
        EnumSet.complementOf(EnumSet.of(Signal.CALLS, Signal.CONNECTION_LIMIT, Signal.VOLUME_SIZE));
    cluster.snapshot().series().forEach(one -> missing.remove(one.signal()));
    return List.copyOf(missing);
  }

  private List<Change> changes(List<ApiObject> services) {
    Stream<ApiObject> used =
        situation.path().stream()
            .flatMap(
                one ->
                    PodSetting.sources(one).stream()
                        .flatMap(id -> cluster.find(one.namespace(), id).stream()));
    Stream<ApiObject> around =
        Stream.of(
                "NetworkPolicy",
                "ResourceQuota",
                "LimitRange",
                "PodDisruptionBudget",
                "HorizontalPodAutoscaler",
                "Ingress",
                "Role")
            .flatMap(cluster::all);
    Stream<ApiObject> blamed =
        causes.stream()
            .flatMap(one -> cluster.find(one.suspect.namespace(), one.suspect.object()).stream())
            .filter(
                one -> situation.path().stream().map(Workload::resource).noneMatch(one::equals));
    List<ApiObject> others =
        Stream.of(services.stream(), used, around, blamed).flatMap(some -> some).toList();
    return Timeline.of(
            cluster,
            situation.path(),
            others,
            situation.now().minus(cluster.snapshot().asked().recent()))
        .stream()
        .limit(20)
        .map(Change::withoutOwnedFields)
        .toList();
  }

  private Cause cause(FoundCause ranked) {
    Suspect suspect = ranked.suspect;
    return new Cause(
        suspect.kind(),
        suspect.namespace(),
        suspect.object(),
        suspect.workload().map(Workload::toString).orElse(""),
        suspect.pod(),
        suspect.container(),
        ranked.depth >= 0,
        Bilingual.of(suspect.summary()),
        worded(Stream.concat(revert(suspect).stream(), evidence(suspect).stream()).toList()),
        worded(suspect.rivals()),
        worded(ranked.symptoms),
        suspect.proposal().typed(fix(suspect)),
        manager(suspect),
        ShortText.of(suspect.reason(), 128),
        ShortText.of(suspect.error(), 400));
  }

  /**
   * Says so if Tasuki has lately changed the object of this cause, and somebody has put it back.
   */
  private Optional<Text> revert(Suspect suspect) {
    Fix fix = suspect.proposal().typed(Text.EMPTY);
    return Stream.of(
            cluster.find(suspect.namespace(), suspect.object()),
            fix.object().isEmpty()
                ? suspect.workload().map(Workload::resource)
                : cluster.find(fix.namespace(), fix.object()))
        .flatMap(Optional::stream)
        .flatMap(object -> Phrases.reverted(situation, object).stream())
        .findFirst();
  }

  private static List<Bilingual> worded(Collection<Text> texts) {
    return texts.stream().limit(LISTED).map(Bilingual::of).toList();
  }

  private ManagedBy manager(Suspect suspect) {
    Fix fix = suspect.proposal().typed(Text.EMPTY);
    return (fix.object().isEmpty()
            ? cluster.find(suspect.namespace(), suspect.object())
            : cluster.find(fix.namespace(), fix.object()))
        .map(object -> object.json().path(ApiObject.MANAGED_BY))
        .filter(JsonNode::isObject)
        .map(by -> Json.convert(by, ManagedBy.class))
        .orElse(NOBODY);
  }

  private Text fix(Suspect suspect) {
    if (!origin(suspect).fix().isEmpty()) {
      return origin(suspect).fix();
    }
    ManagedBy by = manager(suspect);
    boolean lasting =
        EnumSet.of(Fix.Action.RESTART, Fix.Action.RERUN, Fix.Action.MANUAL)
            .contains(suspect.proposal().action());
    return by.tool().isEmpty() || lasting
        ? suspect.proposal().text()
        : Text.join(
            " ",
            suspect.proposal().text(),
            by.tool().equals("helm")
                ? Text.of("diagnosis.managed-by-helm", by.name())
                : Text.of("diagnosis.managed-by", controller(by)));
  }

  private Text finding(List<ApiObject> services) {
    List<Text> parts = new ArrayList<>();
    String of = cluster.snapshot().asked().of();
    if (!situation.subject().exists()) {
      parts.add(
          Text.of(
              "diagnosis.gone",
              of.isEmpty() ? "Namespace/" + situation.namespace() : of,
              situation.namespace()));
    }
    if (harm.ofRequests()) {
      parts.add(harm.text());
    }
    for (FoundCause cause : causes) {
      parts.add(told(cause, cause.equals(causes.getFirst())));
    }
    if (!more.isEmpty()) {
      parts.add(Text.of("diagnosis.more-causes", more.size(), Phrases.some(more)));
    }
    if (causes.isEmpty() && (situation.subject().exists() || !situation.path().isEmpty())) {
      parts.add(
          leads.isEmpty() && !harm.seen()
              ? Text.of("diagnosis.nothing", situation.namespace())
              : Text.of("diagnosis.no-rule", situation.namespace()));
      leads.stream().limit(2).forEach(lead -> parts.add(Text.of("diagnosis.lead", lead.text())));
      situation.subject().workload().map(Phrases::available).ifPresent(parts::add);
      parts.add(checked(services));
    }
    parts.add(unread());
    return joined(parts);
  }

  /** The first cause in full, the others briefly. */
  private Text told(FoundCause cause, boolean first) {
    Suspect suspect = cause.suspect;
    String namespace =
        suspect.namespace().isEmpty()
            ? suspect.workload().map(Workload::namespace).orElse(situation.namespace())
            : suspect.namespace();
    List<Text> parts = new ArrayList<>();
    parts.add(
        cause.depth < 0
            ? Text.of("diagnosis.elsewhere", namespace)
            : first ? Text.of("diagnosis.in", namespace) : Text.of("diagnosis.also", namespace));
    parts.add(suspect.summary());
    revert(suspect).ifPresent(parts::add);
    parts.addAll(
        evidence(suspect).stream()
            .filter(one -> !one.equals(harm.text()))
            .limit(first ? 4 : 2)
            .toList());
    cause.symptoms.stream()
        .filter(
            symptom ->
                first
                    && !suspect.evidence().contains(symptom)
                    && !harm.text().english().contains(symptom.english()))
        .limit(2)
        .forEach(parts::add);
    if (first && suspect.kind() == CauseKind.CRASH) {
      parts.add(rivals(suspect));
    }
    // Another workload's pods are not for this alert to replace.
    if (cause.depth >= 0 || suspect.workload().isEmpty()) {
      parts.add(fix(suspect));
    }
    return joined(parts);
  }

  private Text details(List<ApiObject> services, List<Change> changes) {
    List<Text> parts = new ArrayList<>();
    causes.stream().limit(1).forEach(cause -> parts.add(rivals(cause.suspect)));
    if (!changes.isEmpty()) {
      parts.add(
          Text.of(
              "diagnosis.changes",
              Text.join("; ", ShortList.ofTexts(changes.stream().map(this::change).toList(), 5))));
    }
    changes.stream().flatMap(change -> inHelm(change).stream()).limit(1).forEach(parts::add);
    parts.add(checked(services));
    parts.add(unread());
    return joined(parts);
  }

  /** Says where the earlier value is, if only Helm has it. */
  private Optional<Text> inHelm(Change change) {
    return cluster
        .find(change.namespace(), change.object())
        .map(object -> object.json().path(ApiObject.MANAGED_BY))
        .filter(by -> by.path("tool").asText().equals("helm"))
        .filter(_ -> !change.field().isEmpty() && change.before().equals(change.after()))
        .map(
            by ->
                Text.of(
                    "diagnosis.helm-unread",
                    change.object(),
                    by.path("name").asText(),
                    change.namespace()));
  }

  private Text change(Change change) {
    return Text.of(
        "diagnosis.change",
        change.object(),
        what(change),
        situation.age(change.at()),
        change.by().isEmpty() ? "?" : change.by());
  }

  private static Text what(Change change) {
    if (change.field().isEmpty()) {
      return Text.of("diagnosis.change-created");
    }
    if (change.isOfUnknownFields()) {
      return Text.of("diagnosis.change-written");
    }
    return change.before().equals(change.after())
        ? Text.literal(change.field())
        : new Difference(change.field(), change.before(), change.after()).text();
  }

  private static Text rivals(Suspect suspect) {
    return suspect.rivals().isEmpty()
        ? Text.EMPTY
        : Text.of("diagnosis.ruled-out", Text.join("; ", suspect.rivals()));
  }

  private Text checked(List<ApiObject> services) {
    return Text.of(
        "diagnosis.checked",
        situation.examined().size(),
        services.size(),
        cluster.snapshot().logs().size());
  }

  private Text unread() {
    List<Text> unread =
        Stream.concat(
                cluster.snapshot().unread().stream(),
                cluster.snapshot().unchecked().stream().filter(Read.Metrics::isOf))
            .map(one -> Text.join(" ", one.what(), why(one.why())))
            .toList();
    return unread.isEmpty()
        ? Text.EMPTY
        : Text.of("diagnosis.unread", Text.join(", ", ShortList.ofTexts(unread, 3)));
  }

  private static Text why(Unread.Why why) {
    return switch (why) {
      case DENIED -> Text.of("diagnosis.denied");
      case SLOW -> Text.of("diagnosis.slow");
      case TOO_MANY -> Text.of("diagnosis.too-many");
      case FAILED -> Text.of("diagnosis.error");
    };
  }

  private static Text joined(List<Text> parts) {
    return Text.join(" ", parts.stream().filter(part -> !part.isEmpty()).toList());
  }

  private static String controller(ManagedBy by) {
    return switch (by.tool()) {
      case "argocd" -> "Argo CD (%s)".formatted(by.name());
      case "flux" -> "Flux (%s)".formatted(by.name());
      default -> by.name();
    };
  }
}
