package dev.tasuki.starter.alert;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.starter.alert.source.Alert;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers the replicas of an alert between requests. Alertmanager posts them separately if it
 * groups by all labels, and leaves one out once it has resolved. In doubt, a new episode begins,
 * because a second run is safer than none. Thread-safe.
 */
final class ReplicaEpisodes {
  /** Replicas evaluate the same rule, so they begin to fire within this time. */
  private static final Duration TOGETHER = Duration.ofMinutes(5);

  private static final int MOST_REPLICAS = 16;

  private final Cache<List<Object>, List<Alert>> episodes =
      CacheBuilder.newBuilder().maximumSize(2_000).expireAfterWrite(Duration.ofDays(1)).build();

  /**
   * Adds the replicas of one alert that a request has, and returns all those of their episode in
   * the order of their arrival. A resolved one that is not remembered belongs to no episode.
   */
  synchronized List<Alert> add(Integration integration, List<Alert> sent) {
    Map<String, String> labels = new HashMap<>(sent.getFirst().labels());
    boolean replicated =
        sent.getFirst().repeats()
            && labels.keySet().removeIf(integration.settings().replicaLabels().names()::contains);
    List<Alert> firing =
        sent.stream()
            .filter(Alert::fires)
            .sorted(Comparator.comparing(Alert::since).thenComparing(Alert::identity))
            .toList();
    if (!replicated) {
      return firing;
    }
    List<Object> key = List.of(integration.name(), labels);
    List<Alert> known = new ArrayList<>(episodes.asMap().getOrDefault(key, List.of()));
    known.replaceAll(old -> find(old, firing).or(() -> find(old, sent)).orElse(old));
    if (known.size() > MOST_REPLICAS
        || (!firing.isEmpty() && firing.stream().noneMatch(one -> continues(known, one)))) {
      known.clear();
    }
    known.addAll(firing.stream().filter(one -> find(one, known).isEmpty()).toList());
    episodes.put(key, List.copyOf(known));
    return List.copyOf(known);
  }

  /** Whether it fires, and its replica has not begun to fire anew, as it does after a restart. */
  static boolean stillFires(Alert alert, List<Alert> episode) {
    return alert.fires()
        && episode.stream()
            .noneMatch(one ->
                one.identity().equals(alert.identity()) && one.since().isAfter(alert.since()));
  }

  private static boolean continues(List<Alert> known, Alert alert) {
    if (find(alert, known).isPresent()) {
      return true;
    }
    return known.stream().noneMatch(one -> one.identity().equals(alert.identity()))
        && known.stream()
            .filter(Alert::fires)
            .anyMatch(
                one -> Duration.between(one.since(), alert.since()).abs().compareTo(TOGETHER) <= 0);
  }

  /** Finds the same episode of the same replica, whatever its status. */
  static Optional<Alert> find(Alert alert, List<Alert> among) {
    return among.stream()
        .filter(one ->
            one.identity().equals(alert.identity()) && one.episodes().equals(alert.episodes()))
        .findFirst();
  }
}
