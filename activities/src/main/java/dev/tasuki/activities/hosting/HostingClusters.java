package dev.tasuki.activities.hosting;

import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.configuration.targets.Pools;
import dev.tasuki.runs.start.Target;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Remembers in which of the worker's clusters Tasuki runs. If a cluster fails or is slow, its last
 * answer counts. A process outside Kubernetes asks no cluster.
 */
public final class HostingClusters {
  /** The other pods of the installation move, and the previews of one request share an answer. */
  private static final Duration FRESH = Duration.ofSeconds(10);

  /** A pod never moves to another cluster, but the right to read it may be granted later. */
  private static final Duration ELSEWHERE = Duration.ofMinutes(10);

  private final ThisMachine machine;
  private final HostingSearch search;
  private final Duration patience;
  private final InstantSource clock;
  private final List<Watch> watches;

  /**
   * Sends nothing yet.
   *
   * @param patience the longest that a caller waits for a cluster
   */
  public HostingClusters(
      ThisMachine machine,
      TasukiConfiguration configuration,
      KubernetesClients clients,
      Duration patience,
      InstantSource clock) {
    this.machine = machine;
    this.search = new HostingSearch(machine, clients);
    this.patience = patience;
    this.clock = clock;
    TargetLookup targets = new TargetLookup(configuration);
    this.watches =
        configuration.clusters().values().stream()
            .filter(it -> configuration.worker().pools().contains(it.pool().orElse(Pools.DEFAULT)))
            .map(it -> new Watch(it, targets.of(it)))
            .toList();
  }

  /** Asks in the background, so that the first approval request finds the answers. */
  public void prepare() {
    watches.forEach(Watch::renew);
  }

  ThisMachine machine() {
    return machine;
  }

  Duration patience() {
    return patience;
  }

  /** The cluster of this name, if Tasuki runs in it. */
  List<Hosting> named(String cluster) {
    return read(watches.stream().filter(it -> it.cluster.name().equals(cluster)).toList());
  }

  /** More than one only if a cluster is configured under several names. */
  List<Hosting> all() {
    List<Watch> known = watches.stream().filter(it -> it.hosting().isPresent()).toList();
    return read(known.isEmpty() ? watches : known);
  }

  private static List<Hosting> read(List<Watch> some) {
    some.stream().flatMap(it -> it.renew().stream()).toList().forEach(Lookup::await);
    return some.stream().flatMap(it -> it.hosting().stream()).toList();
  }

  private final class Watch {
    private final Target cluster;
    private final boolean within;
    private volatile List<OwnPod> pods = List.of();
    private @Nullable Lookup<List<OwnPod>> lookup;
    private volatile Instant due = Instant.MIN;

    Watch(ClusterSettings settings, Target cluster) {
      this.cluster = cluster;
      this.within = search.isReachedFromWithin(settings);
    }

    synchronized Optional<Lookup<List<OwnPod>>> renew() {
      Optional<OwnPod> own = machine.pod();
      if (own.isPresent() && clock.instant().isAfter(due) && (lookup == null || lookup.isDone())) {
        due = clock.instant().plus(FRESH);
        lookup = new Lookup<>("the cluster " + cluster.name(), patience, () -> read(own.get()));
      }
      return Optional.ofNullable(lookup);
    }

    private List<OwnPod> read(OwnPod own) {
      List<OwnPod> found = search.podsIn(cluster.name(), own);
      pods = found;
      if (found.isEmpty()) {
        due = clock.instant().plus(ELSEWHERE);
      }
      return found;
    }

    Optional<Hosting> hosting() {
      List<OwnPod> found = pods;
      if (!found.isEmpty()) {
        return Optional.of(new Hosting(cluster, found));
      }
      return within
          ? Optional.of(new Hosting(cluster, machine.pod().stream().toList()))
          : Optional.empty();
    }
  }
}
