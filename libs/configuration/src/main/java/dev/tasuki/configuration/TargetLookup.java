package dev.tasuki.configuration;

import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.runs.start.Target;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The configured clusters and accounts, as runs see them. */
public final class TargetLookup {
  private final TasukiConfiguration configuration;

  public TargetLookup(TasukiConfiguration configuration) {
    this.configuration = configuration;
  }

  /** Finds a target by name. If a cluster and an account share the name, returns the cluster. */
  public Optional<Target> find(String name) {
    return Optional.ofNullable(configuration.clusters().get(name))
        .map(this::of)
        .or(() -> account(name).map(this::of));
  }

  /** Every cluster, then every account. */
  public List<Target> all() {
    return Stream.concat(
            configuration.clusters().values().stream().map(this::of),
            configuration.accounts().values().stream().map(this::of))
        .toList();
  }

  public Target of(ClusterSettings cluster) {
    Optional<Account> account = account(cluster.account());
    return new Target(
        cluster.name(),
        "cluster",
        cluster.account(),
        cluster.region().isEmpty()
            ? account.map(TargetLookup::firstRegion).orElse("")
            : cluster.region(),
        cluster.environment(),
        cluster.owner(),
        cluster.pool(),
        account.flatMap(TargetLookup::id),
        cluster.eksName());
  }

  public Target of(Account account) {
    return new Target(
        account.name(),
        "account",
        account.name(),
        firstRegion(account),
        account.environment(),
        account.owner(),
        account.pool(),
        id(account),
        Optional.empty());
  }

  private Optional<Account> account(String name) {
    return Optional.ofNullable(configuration.accounts().get(name));
  }

  private static Optional<String> id(Account account) {
    return Optional.of(account.id()).filter(id -> !id.isEmpty());
  }

  private static String firstRegion(Account account) {
    return account.regions().stream().findFirst().orElse("");
  }
}
