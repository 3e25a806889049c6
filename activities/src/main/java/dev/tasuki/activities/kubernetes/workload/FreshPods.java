package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.object.Reverts;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Watches the pods that a change has brought, by the worker's clock alone. */
record FreshPods(
    KubernetesClients clients, Attempt attempt, InstantSource clock, OneObject workload) {
  private static final Duration LOOK_EVERY = Duration.ofSeconds(2);

  /**
   * The condition to wait for.
   *
   * @param fresh selects the pods to watch
   * @param trial how long one of them must stay Ready
   * @param enough an additional condition that must hold
   * @param within the timeout for the next pod to become Ready
   */
  record Awaited(
      Function<WorkloadPods, List<Pod>> fresh,
      Duration trial,
      Predicate<WorkloadPods> enough,
      Duration within) {}

  WorkloadPods read() {
    return WorkloadPods.of(client(), workload.get());
  }

  /** Why the fresh pods cannot be relied on; empty once they can. */
  Optional<Text> failure(Awaited awaited) {
    Map<String, Instant> readySince = new HashMap<>();
    Instant advanced = clock.instant();
    int most = 0;
    while (true) {
      WorkloadPods seen = read();
      Optional<Text> reverted = Reverts.ofThisRun(seen.workload(), attempt, client());
      if (reverted.isPresent()) {
        return reverted;
      }

      Instant now = clock.instant();
      List<Pod> fresh = awaited.fresh().apply(seen);
      Optional<Pod> failed = fresh.stream().filter(PodHealth::failed).findFirst();
      if (failed.isPresent()) {
        return Optional.of(Text.of("fresh.failed", PodHealth.problem(client(), failed.get())));
      }
      List<String> ready =
          fresh.stream().filter(PodFields::ready).map(pod -> pod.getMetadata().getUid()).toList();
      readySince.keySet().retainAll(ready);
      ready.forEach(uid -> readySince.putIfAbsent(uid, now));
      if (readySince.values().stream().anyMatch(since -> !since.plus(awaited.trial()).isAfter(now))
          && awaited.enough().test(seen)) {
        return Optional.empty();
      }
      if (ready.size() > most) {
        most = ready.size();
        advanced = now;
      }
      Duration patience = awaited.within().plus(most == 0 ? Duration.ZERO : awaited.trial());
      if (advanced.plus(patience).isBefore(now)) {
        return Optional.of(Text.of("fresh.late", patience.toSeconds(), waitsFor(fresh)));
      }
      Map<String, Object> progress = new TreeMap<>(attempt.lastProgress());
      attempt.progress(
          progress,
          Text.of("fresh.progress", ready.size(), fresh.size(), seen.serving(now).size()));
      attempt.pause(LOOK_EVERY);
    }
  }

  /** The failure, how many pods still serve, and which ConfigMaps may explain the difference. */
  Text explained(Text failure, Predicate<Pod> old) {
    List<Pod> serving = read().serving(clock.instant()).stream().filter(old).toList();
    List<Text> parts = new ArrayList<>(List.of(failure, Text.of("fresh.kept", serving.size())));
    parts.addAll(ChangedConfigMaps.since(client(), serving));
    return Text.join("; ", parts);
  }

  private Text waitsFor(List<Pod> fresh) {
    return fresh.stream()
        .filter(pod -> !PodFields.ready(pod))
        .findFirst()
        .map(pod -> PodHealth.problem(client(), pod))
        .orElseGet(() -> Text.of("fresh.none"));
  }

  KubernetesClient client() {
    return clients.reading(attempt.call());
  }
}
