package dev.tasuki.cli.local;

import dev.tasuki.configuration.local.LocalRun;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Where a run acts, by what identifies it rather than by the names that lead there.
 *
 * @param name of the run's own cluster or account; empty for a runbook without a target
 * @param clusters its own, and those of tasuki.yml that a step may name
 * @param awsVariables the profile and the region; a variable that is missing here is removed
 * @param namedProfile whether the profile was typed, so that it counts over keys in variables
 */
record PinnedTarget(
    Optional<String> name,
    List<Cluster> clusters,
    Optional<LocalRun.AwsAccount> account,
    SortedMap<String, String> awsVariables,
    boolean namedProfile) {

  /**
   * A cluster.
   *
   * @param server the address of its API server
   * @param authority the digest of its certificate authority
   * @param files of the kubeconfig in which it was first found
   */
  record Cluster(
      String name,
      String context,
      String namespace,
      String server,
      String authority,
      List<String> files) {}

  Optional<Cluster> cluster() {
    return clusters.stream().filter(one -> name.equals(Optional.of(one.name()))).findFirst();
  }

  /** Whether the run sets this variable itself, or checks where it leads. */
  boolean settles(String variable) {
    return UserAws.PINNED.contains(variable)
        || (account.isPresent() && UserAws.holdsCredentials(variable))
        || (cluster().isPresent() && variable.equals("KUBECONFIG"));
  }

  /** Equal for two runs that act on the same cluster or in the same region of an account. */
  List<String> identity() {
    return cluster()
        .map(cluster -> List.of(cluster.server(), cluster.authority()))
        .or(() -> name.flatMap(_ -> account).map(it -> List.of(it.id(), it.region())))
        .orElse(List.of());
  }
}
