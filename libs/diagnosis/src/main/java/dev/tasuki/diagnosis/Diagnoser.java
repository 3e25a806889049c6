package dev.tasuki.diagnosis;

import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import dev.tasuki.catalogue.kubernetes.diagnosis.Offer;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.catalogue.kubernetes.fixes.FixLookup;
import dev.tasuki.catalogue.kubernetes.fixes.Reverter;
import dev.tasuki.catalogue.kubernetes.fixes.TeamRow;
import dev.tasuki.diagnosis.aws.AwsResources;
import dev.tasuki.diagnosis.change.Timeline;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.Verdict;
import dev.tasuki.diagnosis.rule.metrics.SnapshotMetrics;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The answer for a snapshot. It depends on nothing else, so the same snapshot gives the same
 * answer.
 */
public final class Diagnoser {
  private static final int LISTED = 6;

  private final Situation situation;
  private final Cluster cluster;
  private final List<FoundCause> causes;
  private final List<String> more;
  private final Harm harm;
  private final CauseContext context;
  private final List<Leads.Seen> leads;

  private Diagnoser(Snapshot snapshot) {
    situation = new Situation(snapshot);
    cluster = situation.cluster();
    context = new CauseContext(situation);
    SnapshotMetrics measured = new SnapshotMetrics(situation);
    CauseSearch search = new CauseSearch(situation, measured);
    harm = Harm.of(situation, measured);
    Ranking ranked = Ranking.of(search.all(), one -> one.verdict(situation, harm).isConfirmed());
    causes = ranked.shown();
    leads = Leads.of(measured, search, causes);
    more = ranked.more().stream().map(one -> one.suspect.object()).toList();
  }

  public static Diagnose.Output of(Snapshot snapshot) {
    return of(snapshot, List.of());
  }

  public static Diagnose.Output of(Snapshot snapshot, List<TeamRow> teamRows) {
    return new Diagnoser(snapshot).output(teamRows);
  }

  /** The same, with the origin of each related fault whose fix a controller may revert. */
  public static Diagnose.Output of(
      Snapshot snapshot, List<TeamRow> teamRows, BiFunction<CauseKind, Fix, FaultOrigin> tracing) {
    Diagnoser diagnoser = new Diagnoser(snapshot);
    CauseContext context = diagnoser.context;
    for (FoundCause cause : diagnoser.causes) {
      if (cause.isRelated()
          && Reverter.of(context.manager(cause.suspect).tool()) != Reverter.NONE) {
        context.traced(cause.suspect, tracing.apply(cause.suspect.kind(), toTrace(cause.suspect)));
      }
    }
    return diagnoser.output(teamRows);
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

  private Diagnose.Output output(List<TeamRow> teamRows) {
    Optional<Workload> workload = situation.subject().workload();
    List<ApiObject> services =
        situation.calls().stream()
            .filter(call -> call.caller().map(situation::depth).orElse(0) >= 0)
            .flatMap(call -> call.service().stream())
            .distinct()
            .toList();
    List<Change> changes = changes(services);
    FindingParagraphs paragraphs =
        new FindingParagraphs(situation, context, harm, causes, more, leads, services);
    Diagnose.Input asked = cluster.snapshot().asked();
    String name = workload.map(Workload::toString).orElse("");
    FixLookup offers = new FixLookup(teamRows, asked.namespace(), asked.of(), name);
    List<Cause> found = causes.stream().map(one -> cause(one, offers)).toList();
    return new Diagnose.Output(
        name,
        workload.map(Workload::desired).orElse(0L),
        workload.map(Workload::available).orElse(0L),
        found,
        paragraphs.finding().rendered(),
        paragraphs.details(changes).rendered(),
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
        harm.text().rendered(),
        leads.stream().map(Leads.Seen::typed).toList(),
        Stream.concat(
                harm.series().stream(),
                causes.stream().flatMap(one -> one.suspect.series().stream()))
            .distinct()
            .limit(4)
            .toList(),
        MetricReads.missing(cluster.snapshot()).stream().map(Signal::word).toList(),
        cluster.snapshot().unchecked().stream().limit(10).toList(),
        causes.stream()
            .filter(FoundCause::isRelated)
            .findFirst()
            .map(first -> FaultRoute.of(situation, first.suspect))
            .orElse(List.of()),
        FixLookup.first(found),
        isClear(),
        FixLookup.mayBeLock(found));
  }

  /** Tasuki's roles never include Secrets, and need not include metrics. */
  private boolean isClear() {
    Snapshot snapshot = cluster.snapshot();
    Diagnose.Input asked = snapshot.asked();
    boolean exists =
        asked.of().isEmpty()
            ? !situation.path().isEmpty()
            : situation.subject().workload().isPresent()
                || cluster.find(asked.namespace(), asked.of()).isPresent();
    return exists
        && !harm.seen()
        && situation.path().stream().noneMatch(Workload::lacksPods)
        && causes.stream().noneMatch(FoundCause::isRelated)
        && snapshot.unread().stream().allMatch(one -> one.what().contains("/Secret"))
        && snapshot.unchecked().stream()
            .filter(Read.Metrics::isOf)
            .allMatch(one -> one.why() == Unread.Why.DENIED);
  }

  private List<Change> changes(List<ApiObject> services) {
    Stream<ApiObject> used =
        situation.path().stream().flatMap(one -> PodSetting.sources(cluster, one));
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
    Instant since = situation.now().minus(cluster.snapshot().asked().recent());
    return Timeline.of(cluster, situation.path(), others, since).stream()
        .limit(20)
        .map(Change::withoutOwnedFields)
        .toList();
  }

  private Cause cause(FoundCause ranked, FixLookup offers) {
    Suspect suspect = ranked.suspect;
    Verdict verdict = ranked.verdict(situation, harm);
    Cause cause =
        new Cause(
            suspect.kind(),
            suspect.namespace(),
            suspect.object(),
            suspect.workload().map(Workload::toString).orElse(""),
            suspect.pod(),
            suspect.container(),
            ranked.depth >= 0,
            suspect.summary().rendered(),
            worded(context.evidence(suspect)),
            worded(suspect.rivals()),
            worded(ranked.symptoms),
            suspect.proposal().typed(context.fix(suspect)),
            context.manager(suspect),
            ShortText.of(suspect.reason(), 128),
            ShortText.of(suspect.error(), 400),
            suspect.limits(),
            Offer.none(),
            verdict.isConfirmed(),
            verdict.basis().rendered());
    return cause.with(offers.of(cause, context.origin(suspect).trace()));
  }

  private static List<Text> worded(Collection<Text> texts) {
    return texts.stream().limit(LISTED).map(Text::rendered).toList();
  }
}
