package dev.tasuki.starter.alert;

import com.google.common.util.concurrent.Striped;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.alert.ReplicaLabels;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.starter.alert.ExistingRuns.Choice;
import dev.tasuki.starter.alert.source.Alert;
import dev.tasuki.starter.breaker.Breakers;
import dev.tasuki.starter.run.AlertStart;
import dev.tasuki.starter.run.ResolvedAlerts;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.values.error.ErrorCategory;
import dev.tasuki.values.error.RunbookException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Turns alerts into runs, the most severe first. Each alert is judged by itself: one that starts
 * nothing keeps no other from starting.
 */
final class Alerts {
  private static final int LOOKUPS_AT_ONCE = 8;

  private final WantedRuns wantedRuns;
  private final Runs runs;
  private final ExistingRuns existing;
  private final ResolvedAlerts resolved;
  private final RulingQueue<AlertStart, Optional<Breaker>> rulings;
  private final ReplicaEpisodes episodes = new ReplicaEpisodes();
  private final Striped<Lock> identities = Striped.lazyWeakLock(4_096);

  Alerts(
      WantedRuns wantedRuns,
      Runs runs,
      ExistingRuns existing,
      ResolvedAlerts resolved,
      Breakers breakers) {
    this.wantedRuns = wantedRuns;
    this.runs = runs;
    this.existing = existing;
    this.resolved = resolved;
    this.rulings =
        new RulingQueue<>((target, starts) -> {
          // Senders that were told to come back wait here more than once.
          Map<String, AlertStart> once = new LinkedHashMap<>();
          starts.forEach(one -> once.putIfAbsent(one.start().id(), one));
          SortedMap<String, Breaker> holding = breakers.holding(target, List.copyOf(once.values()));
          return starts.stream()
              .map(one -> Optional.ofNullable(holding.get(one.start().id())))
              .toList();
        });
  }

  /**
   * Throws {@code TEMPORAL_UNREACHABLE} or {@code NO_WORKER}, perhaps as the cause of a {@code
   * CompletionException}.
   */
  void take(Integration integration, List<Alert> alerts, AlertOutcomes outcomes) {
    List<ReplicaRuns> starts = new ArrayList<>();
    List<Alert> over = new ArrayList<>();
    ReplicaLabels labels = integration.settings().replicaLabels();
    List<Alert> sorted = alerts.stream().sorted(Comparator.comparing(Alert::severity)).toList();
    // Only Alertmanager and Grafana have replicas that send the same alert.
    for (List<Alert> replicas :
        labels.group(sorted, one -> one.repeats() ? one.labels() : Map.of())) {
      List<Alert> sent = new ArrayList<>();
      for (Alert replica : replicas) {
        Alert alert = wantedRuns.placed(integration, replica);
        if (alert.status() == Alert.Status.IGNORED) {
          outcomes.noRun(alert, "ignored");
        } else if (alert.fires() && alert.episodes().size() > 1) {
          startAlone(integration, alert, outcomes);
        } else {
          sent.add(alert);
        }
      }
      if (!sent.isEmpty()) {
        List<Alert> episode = episodes.add(integration, sent);
        List<Alert> firing = sent.stream().filter(Alert::fires).toList();
        List<ReplicaRuns> shared = runsOf(integration, episode, firing, outcomes);
        shared.stream().filter(one -> one.isOfAny(firing)).forEach(starts::add);
        if (firing.size() < sent.size()) {
          over.addAll(ended(sent, episode, shared, outcomes));
        }
      }
      if (starts.size() >= RulingQueue.AT_ONCE) {
        start(integration, starts, outcomes);
        starts.clear();
      }
    }
    start(integration, starts, outcomes);
    over.forEach(alert -> resolve(integration, alert, outcomes));
  }

  /** Only the replicas that fire in this request report why they start nothing. */
  private List<ReplicaRuns> runsOf(
      Integration integration, List<Alert> episode, List<Alert> firing, AlertOutcomes outcomes) {
    List<WantedRun> wanted = new ArrayList<>();
    for (Alert alert : episode) {
      wanted.addAll(
          firing.contains(alert)
              ? wanted(integration, alert, outcomes)
              : wantedRuns.of(integration, alert).wanted());
    }
    return ReplicaRuns.of(wanted, integration.settings().replicaLabels());
  }

  /** The replicas that have ended, except those that share a run with one that still fires. */
  private static List<Alert> ended(
      List<Alert> sent, List<Alert> episode, List<ReplicaRuns> shared, AlertOutcomes outcomes) {
    List<Alert> firing =
        episode.stream().filter(one -> ReplicaEpisodes.stillFires(one, episode)).toList();
    List<Alert> ended =
        new ArrayList<>(Stream.concat(episode.stream(), sent.stream()).distinct().toList());
    ended.removeAll(firing);
    ended.removeIf(alert ->
        shared.stream().anyMatch(one -> one.isOfAny(List.of(alert)) && one.isOfAny(firing)));
    sent.stream()
        .filter(one -> !one.fires() && !ended.contains(one))
        .forEach(one -> outcomes.noRun(one, "ignored"));
    return ended;
  }

  private List<WantedRun> wanted(Integration integration, Alert alert, AlertOutcomes outcomes) {
    WantedRuns.Found found = wantedRuns.of(integration, alert);
    if (found.wanted().isEmpty() && found.unstarted().isEmpty()) {
      outcomes.noRun(alert, "unmatched");
    }
    found.unstarted().forEach(outcomes::unstarted);
    return found.wanted();
  }

  /** Events of neighbouring windows want different ids, so Temporal would not make them one run. */
  private void startAlone(Integration integration, Alert alert, AlertOutcomes outcomes) {
    Lock lock = identities.get(alert.identity());
    lock.lock();
    try {
      start(
          integration,
          ReplicaRuns.of(
              wanted(integration, alert, outcomes), integration.settings().replicaLabels()),
          outcomes);
    } finally {
      lock.unlock();
    }
  }

  private void start(Integration integration, List<ReplicaRuns> all, AlertOutcomes outcomes) {
    // One that had its run is joined, whatever else is held back.
    List<WantedRun> fresh = new ArrayList<>();
    for (Choice choice :
        all.stream()
            .gather(
                Gatherers.mapConcurrent(LOOKUPS_AT_ONCE, (ReplicaRuns one) -> one.choose(existing)))
            .toList()) {
      switch (choice) {
        case Choice.Join join -> outcomes.run(join.wanted(), join.run(), true);
        case Choice.Start start -> fresh.add(start.wanted());
      }
    }
    Iterator<CompletableFuture<Optional<Breaker>>> ruled;
    synchronized (rulings) {
      ruled =
          fresh.stream()
              .map(one ->
                  rulings.add(
                      one.start().target().name(), one.alert().severity(), one.asked(integration)))
              .toList()
              .iterator();
    }
    for (WantedRun wanted : fresh) {
      Optional<Breaker> breaker = ruled.next().join();
      if (breaker.isPresent()) {
        existing.heldBack(wanted);
        outcomes.heldBack(wanted, breaker.get());
      } else {
        begin(wanted, outcomes);
      }
    }
  }

  private void begin(WantedRun wanted, AlertOutcomes outcomes) {
    try {
      StartAnswer answer =
          runs.startForAlert(wanted.start(), wanted.alert().labels().getOrDefault("service", ""));
      outcomes.run(wanted, answer.id(), answer.joined());
      existing.started(wanted);
    } catch (RunbookException e) {
      if (e.error().category() == ErrorCategory.UNREACHABLE) {
        throw e;
      }
      outcomes.unstarted(
          new UnstartedAlert(
              wanted.alert(), wanted.runbook(), "refused", wanted.start().target().name(), e));
    }
  }

  /** The end of an event need not look like its beginning, so its runs are searched for too. */
  private void resolve(Integration integration, Alert alert, AlertOutcomes outcomes) {
    Set<String> ids = new TreeSet<>();
    for (boolean otherwise : List.of(false, true)) {
      wantedRuns
          .of(integration, alert, otherwise)
          .wanted()
          .forEach(run -> ids.addAll(existing.mayBeOpen(run)));
    }
    if (!alert.repeats()) {
      ids.addAll(
          resolved.open(
              wantedRuns.hearing(alert.source()),
              integration.targets(),
              alert.identity(),
              alert.since(),
              Optional.of("alert:" + integration.name()).filter(_ -> !alert.ofAws())));
    }
    ids.forEach(resolved::tell);
    outcomes.resolved(alert);
  }
}
