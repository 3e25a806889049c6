package dev.tasuki.configuration.targets;

import dev.tasuki.configuration.secret.SecretReference;
import java.util.List;
import java.util.Optional;

/**
 * An AWS account.
 *
 * @param regions the first is the default
 * @param endpoint replaces AWS's own, for fakes
 * @param accessKeyId with {@code secretAccessKey}, a fixed identity; otherwise the SDK's default
 *     chain
 * @param pool as of a cluster
 * @param read the role that is assumed for reads; without one, the worker's own identity reads
 * @param change assumed to change
 */
public record Account(
    String name,
    String environment,
    String id,
    String owner,
    List<String> regions,
    Optional<String> endpoint,
    Optional<SecretReference> accessKeyId,
    Optional<SecretReference> secretAccessKey,
    Optional<String> pool,
    Optional<AccountRole> read,
    Optional<AccountRole> change,
    AccountLimits limits) {
  public Account {
    regions = List.copyOf(regions);
  }

  /** That of its first region. */
  public String partition() {
    return AwsPartitions.of(regions.isEmpty() ? "" : regions.getFirst());
  }

  /** False if it is protected, or has a role to read and none to change. */
  public boolean changeable() {
    return !limits.protectedAccount() && (read.isEmpty() || change.isPresent());
  }
}
