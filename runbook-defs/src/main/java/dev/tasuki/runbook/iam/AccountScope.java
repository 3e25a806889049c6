package dev.tasuki.runbook.iam;

import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.AccountRole;
import dev.tasuki.configuration.targets.AwsPartitions;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterSettings;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** What {@code tasuki.yml} names of an account, under the account and under its clusters. */
public final class AccountScope {
  private AccountScope() {}

  /** The regions in which steps may work. */
  public static List<String> regions(Account account, Collection<ClusterSettings> clusters) {
    return Stream.concat(
            account.regions().stream(),
            clusters.stream()
                .filter(cluster -> cluster.account().equals(account.name()))
                .map(ClusterSettings::region))
        .filter(region -> !region.isEmpty() && AwsPartitions.of(region).equals(account.partition()))
        .distinct()
        .toList();
  }

  /** The ARNs of the roles in it that Tasuki assumes. */
  public static List<String> roles(Account account, Collection<ClusterSettings> clusters) {
    Stream<String> ofClusters =
        clusters.stream()
            .flatMap(
                cluster -> Stream.concat(Stream.of(cluster.access()), cluster.change().stream()))
            .flatMap(access ->
                access.login() instanceof ClusterAccess.Login.Eks eks
                    ? eks.role().stream()
                    : Stream.empty())
            .filter(arn -> arn.contains("::" + account.id() + ":"));
    return Stream.concat(
            Stream.concat(account.read().stream(), account.change().stream()).map(AccountRole::arn),
            ofClusters)
        .distinct()
        .toList();
  }
}
