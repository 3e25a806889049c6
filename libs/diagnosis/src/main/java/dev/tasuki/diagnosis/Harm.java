package dev.tasuki.diagnosis;

import dev.tasuki.catalogue.kubernetes.diagnosis.KeptSeries;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.path.FailingRequests;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.metrics.MeasuredHarm;
import dev.tasuki.diagnosis.rule.metrics.SnapshotMetrics;
import dev.tasuki.diagnosis.rule.traffic.LoggedHarm;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What users suffer.
 *
 * @param seen requests fail or are slow, or a workload has no pod available
 * @param ofRequests it is of the first kind
 * @param series that shows it
 */
record Harm(boolean seen, boolean ofRequests, Text text, Optional<KeptSeries> series) {
  private static final int ROUTES = 2;

  private Harm(boolean seen, Text text) {
    this(seen, false, text, Optional.empty());
  }

  static Harm of(Situation situation, SnapshotMetrics measured) {
    Harm harm = find(situation, measured);
    Text starting = harm.seen ? Text.EMPTY : starting(situation);
    Text text = Phrases.sentences(harm.text, logCut(situation), starting);
    return new Harm(harm.seen, harm.ofRequests, text, harm.series);
  }

  /** Names the workloads that lack pods only because some are starting; empty for none. */
  static Text starting(Situation situation) {
    List<Workload> starting =
        situation.path().stream()
            .filter(one -> one.lacksPods() && !situation.isShortOfPods(one))
            .toList();
    return starting.isEmpty() ? Text.EMPTY : Text.of("diagnosis.starting", Phrases.some(starting));
  }

  private static Text logCut(Situation situation) {
    for (Workload workload : situation.path()) {
      Optional<Instant> cut = LogExtent.cutAt(situation, workload);
      if (cut.isPresent()) {
        return Text.of("diagnosis.log-cut", workload, Phrases.moment(cut.get()));
      }
    }
    return Text.EMPTY;
  }

  private static Harm find(Situation situation, SnapshotMetrics measured) {
    List<FailingRequests> failing =
        situation.traffic().failing().stream()
            .filter(one -> situation.depth(one.workload()) >= 0)
            .toList();
    Optional<MeasuredHarm> rise = measured.harmOfUsers();
    if (!failing.isEmpty()) {
      return new Harm(true, true, ofRequests(situation, failing), rise.map(MeasuredHarm::series));
    }
    List<Workload> down =
        situation.path().stream()
            .filter(one -> one.available() == 0 && situation.isShortOfPods(one))
            .toList();
    if (!down.isEmpty()) {
      return new Harm(true, Text.of("diagnosis.harm-down", Phrases.some(down)));
    }
    if (rise.isPresent()) {
      return new Harm(true, true, rise.get().text(), rise.map(MeasuredHarm::series));
    }
    List<LoggedHarm> logged = LoggedHarm.in(situation);
    Optional<Text> suffered =
        logged.stream().map(LoggedHarm::harm).filter(text -> !text.isEmpty()).findFirst();
    if (suffered.isPresent()) {
      return new Harm(true, true, suffered.get(), Optional.empty());
    }
    Optional<List<FailingRequests>> ended =
        situation.path().stream()
            .map(situation.traffic()::ended)
            .filter(some -> !some.isEmpty())
            .max(Comparator.comparingLong(FailingRequests::count));
    if (ended.isPresent()) {
      return new Harm(false, Phrases.failed(ended.get()));
    }
    if (!logged.isEmpty()) {
      return new Harm(false, Text.of("diagnosis.harm-isolated"));
    }
    if (situation.path().stream().anyMatch(one -> measured.of(one, Signal.LATENCY).isPresent())) {
      return new Harm(false, Text.of("diagnosis.harm-measured"));
    }
    long served = situation.path().stream().mapToLong(situation.traffic()::served).max().orElse(0);
    return new Harm(
        false,
        served > 0 ? Text.of("diagnosis.harm-none", served) : Text.of("diagnosis.harm-unknown"));
  }

  /** As the workload that is nearest to the users has logged them. */
  private static Text ofRequests(Situation situation, List<FailingRequests> failing) {
    List<Workload> all = failing.stream().map(FailingRequests::workload).distinct().toList();
    Workload front =
        all.stream()
            .filter(one -> Collections.disjoint(situation.callers(one), all))
            .findFirst()
            .orElse(all.getFirst());
    List<Text> routes =
        situation.traffic().failing(front).stream()
            .map(one -> Phrases.fails(situation, one))
            .distinct()
            .toList();
    Text first = Text.join(" ", routes.stream().limit(ROUTES).toList());
    return Phrases.sentences(
        first, routes.size() > ROUTES ? Text.of("diagnosis.harm-more") : Text.EMPTY);
  }
}
