package dev.tasuki.diagnosis;

import dev.tasuki.catalogue.kubernetes.diagnosis.Cause;
import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.diagnosis.KeptSeries;
import dev.tasuki.catalogue.kubernetes.diagnosis.MeasureRecovery;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.diagnosis.metrics.Rise;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.SeriesExcerpt;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.metrics.SnapshotMetrics;
import dev.tasuki.diagnosis.rule.traffic.LoggedHarm;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Stream;

/** Judges from a snapshot whether the harm is gone that there was at an earlier time. */
public final class RecoveryCheck {
  private static final Duration LATELY = Duration.ofSeconds(40);

  private static final Set<CauseKind> OF_THE_PAST =
      EnumSet.of(CauseKind.MEMORY_LIMIT, CauseKind.EVICTED, CauseKind.PREEMPTED);

  private RecoveryCheck() {}

  /** By the error rate or latency that had risen at that time; if none had, by a new diagnosis. */
  public static MeasureRecovery.Output of(Snapshot snapshot, Instant since) {
    Situation situation = new Situation(snapshot);
    Diagnose.Input asked = snapshot.asked();
    // A fix may delete a pod or a Job, but a workload that has vanished has not recovered.
    if (!situation.subject().exists()
        && asked.of().matches("(Deployment|StatefulSet|DaemonSet)/.+")) {
      Text missing = Text.of("diagnosis.gone", asked.of(), asked.namespace()).rendered();
      return new MeasureRecovery.Output(false, false, "diagnosis", "", "", missing, List.of());
    }
    SnapshotMetrics measured = new SnapshotMetrics(situation);
    List<MeasureRecovery.Output> compared = new ArrayList<>();
    for (Signal signal : List.of(Signal.ERRORS, Signal.LATENCY)) {
      for (Workload workload : measured.workloads()) {
        if (measured.depth(workload) >= 0) {
          measured
              .of(workload, signal)
              .flatMap(series -> compare(series, since, snapshot.at()))
              .ifPresent(compared::add);
        }
      }
    }
    Optional<MeasureRecovery.Output> worst =
        compared.stream()
            .min(
                Comparator.comparing(MeasureRecovery.Output::gone)
                    .thenComparing(one -> !one.remains()));
    if (worst.isPresent() && !worst.get().gone()) {
      return worst.get();
    }
    // Requests that fail at once are fast.
    Diagnose.Output found = Diagnoser.of(snapshot);
    return worst.isPresent() && !found.harmed() ? worst.get() : byDiagnosis(situation, found);
  }

  /**
   * The other objects under whose names the subject is measured: the workload of a pod, the only
   * workload behind a Service, and the Services that lead to nothing else.
   */
  public static List<String> aliases(Snapshot snapshot) {
    Situation situation = new Situation(snapshot);
    List<Workload> workloads = situation.subject().workloads();
    List<String> services =
        situation.subject().services().stream()
            .filter(service -> situation.services().backends(service).equals(workloads))
            .map(ApiObject::id)
            .toList();
    if (snapshot.asked().of().isEmpty()
        || workloads.size() != 1
        || (situation.subject().wide() && services.isEmpty())) {
      return List.of();
    }
    return Stream.concat(Stream.of(workloads.getFirst().toString()), services.stream())
        .filter(object -> !object.equals(snapshot.asked().of()))
        .toList();
  }

  private static Optional<MeasureRecovery.Output> compare(
      Series series, Instant since, Instant now) {
    Optional<Rise> then =
        series
            .until(since)
            .flatMap(earlier -> Rise.in(earlier, since))
            .filter(rise -> !rise.over());
    if (then.isEmpty()) {
      return Optional.empty();
    }
    Rise rise = then.get();
    String signal = series.signal().word();
    String before = series.shown(rise.level());
    List<KeptSeries> kept = List.of(SeriesExcerpt.of(series, rise.since(), rise.usual()));
    OptionalDouble lately = series.median(now.minus(LATELY), now);
    if (lately.isEmpty()) {
      Text summary = Text.of("recovery.no-data", series.title(), before).rendered();
      return Optional.of(
          new MeasureRecovery.Output(false, false, signal, before, "", summary, kept));
    }
    double value = lately.getAsDouble();
    boolean bearable =
        series.signal() == Signal.LATENCY
            && !SnapshotMetrics.isSlow(rise.usual(), value)
            && value < rise.level() / 2;
    boolean gone = value < rise.threshold() || bearable;
    String after = series.shown(value);
    Text summary =
        Text.of("recovery.compared", series.title(), before, after, series.shown(rise.usual()));
    return Optional.of(
        new MeasureRecovery.Output(gone, !gone, signal, before, after, summary.rendered(), kept));
  }

  private static MeasureRecovery.Output byDiagnosis(Situation situation, Diagnose.Output found) {
    Snapshot snapshot = situation.cluster().snapshot();
    Optional<Cause> cause =
        found.causes().stream()
            .filter(one -> one.related() && !hasPassed(situation, one))
            .filter(one -> !StandingCauses.include(one, snapshot.asked()))
            .filter(one -> !one.reason().equals(LoggedHarm.ISOLATED))
            .findFirst();
    if (found.harmed() || cause.isPresent()) {
      Text seen = found.harmed() ? found.harm() : cause.orElseThrow().summary();
      // In a whole namespace, a cause that harms nobody may have nothing to do with the change.
      boolean remains = found.harmed() || !snapshot.asked().of().isEmpty();
      return new MeasureRecovery.Output(false, remains, "diagnosis", "", "", seen, List.of());
    }
    Text starting = Harm.starting(situation).rendered();
    if (!starting.isEmpty()) {
      return new MeasureRecovery.Output(false, false, "diagnosis", "", "", starting, List.of());
    }
    List<String> unread =
        Stream.concat(
                snapshot.unread().stream().filter(RecoveryCheck::mayHideHarm),
                snapshot.unchecked().stream()
                    .filter(one -> Read.Metrics.isOf(one) && one.why() != Unread.Why.DENIED))
            .map(Unread::what)
            .toList();
    Text summary =
        unread.isEmpty()
            ? Phrases.sentences(Text.of("recovery.no-cause"), untried(situation))
            : Text.of("recovery.unread", Phrases.some(unread));
    return new MeasureRecovery.Output(
        unread.isEmpty(), false, "diagnosis", "", "", summary.rendered(), List.of());
  }

  private static Text untried(Situation situation) {
    List<String> routes =
        situation.path().stream().flatMap(situation.traffic()::untried).distinct().toList();
    return routes.isEmpty() ? Text.EMPTY : Text.of("recovery.untried", Phrases.some(routes));
  }

  /** A diagnosis names a kill or an eviction for an hour, also when all pods are Ready again. */
  private static boolean hasPassed(Situation situation, Cause cause) {
    String key = situation.namespace() + "/" + cause.workload();
    return OF_THE_PAST.contains(cause.kind())
        && situation.workloads().stream()
            .filter(one -> one.resource().key().equals(key))
            .anyMatch(one -> !one.lacksPods() && one.ready().size() == one.live().size());
  }

  /** Few roles allow every kind, but harm shows in pods and their logs. */
  private static boolean mayHideHarm(Unread unread) {
    return unread.why() != Unread.Why.DENIED || unread.what().contains("/Pod");
  }
}
