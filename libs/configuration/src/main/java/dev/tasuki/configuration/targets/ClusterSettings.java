package dev.tasuki.configuration.targets;

import java.util.List;
import java.util.Optional;

/**
 * A cluster.
 *
 * @param account name of the configured account it stands in; empty if it is on no cloud
 * @param owner group with {@code @}; empty if none
 * @param access the identity for reads
 * @param change the identity for changes; absent for a read-only cluster
 * @param pool of the workers that hold its credentials; absent for the default one
 * @param mayChange what may be changed there though it is guarded
 * @param eksName what EKS calls it; absent where it is not on EKS, or nobody said so
 */
public record ClusterSettings(
    String name,
    String environment,
    String account,
    String region,
    String owner,
    ClusterAccess access,
    Optional<ClusterAccess> change,
    Optional<String> pool,
    List<Guarded> mayChange,
    Optional<String> eksName,
    ArgoCdSettings argoCd) {
  public ClusterSettings {
    mayChange = List.copyOf(mayChange);
  }

  /** A cluster that runs its own Argo CD, or none. */
  public ClusterSettings(
      String name,
      String environment,
      String account,
      String region,
      String owner,
      ClusterAccess access,
      Optional<ClusterAccess> change,
      Optional<String> pool,
      List<Guarded> mayChange,
      Optional<String> eksName) {
    this(
        name,
        environment,
        account,
        region,
        owner,
        access,
        change,
        pool,
        mayChange,
        eksName,
        ArgoCdSettings.OWN.alsoAt(name));
  }
}
