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
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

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
    return new Harm(harm.seen, harm.ofRequests, withBounds(situation, harm.text), harm.series);
  }

  private static Text withBounds(Situation situation, Text text) {
    for (Workload workload : situation.path()) {
      Optional<Instant> cut = LogExtent.cutAt(situation, workload);
      if (cut.isPresent()) {
        return Phrases.sentences(
            text, Text.of("diagnosis.log-cut", workload, Phrases.moment(cut.get())));
      }
    }
    return text;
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
        situation.path().stream().filter(one -> one.desired() > 0 && one.available() == 0).toList();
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
    Set<Workload> called =
        failing.stream()
            .map(FailingRequests::workload)
            .distinct()
            .flatMap(
                caller ->
                    situation.calls(caller).stream()
                        .flatMap(call -> situation.backends(call).stream())
                        .filter(one -> !one.equals(caller)))
            .collect(Collectors.toSet());
    Workload front =
        failing.stream()
            .map(FailingRequests::workload)
            .filter(one -> !called.contains(one))
            .findFirst()
            .orElse(failing.getFirst().workload());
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
