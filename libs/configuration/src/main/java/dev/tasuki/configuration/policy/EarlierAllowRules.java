package dev.tasuki.configuration.policy;

import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Limits the rules that {@code tasuki allow} of release 0.4.0 wrote to the clusters that it was run
 * for. It named only the cluster's environment in a rule, but it also gave the cluster a token file
 * whose name no later release uses for a new cluster.
 */
public record EarlierAllowRules(
    SortedMap<String, ClusterSettings> clusters, SortedMap<String, Account> accounts) {
  /** The token file that 0.4.0 wrote for a cluster, relative to tasuki.yml. */
  public static Path tokenFile(String cluster) {
    return Path.of("secrets", cluster + ".changes.token");
  }

  public Policy narrowed(Policy policy) {
    return new Policy(
        policy.gates(),
        policy.may().stream().map(this::narrowed).toList(),
        policy.breakGlass(),
        policy.containFirst(),
        policy.alertIsRequester(),
        policy.standing());
  }

  private Allowance narrowed(Allowance rule) {
    List<String> allowed =
        clusters.values().stream()
            .filter(cluster -> wasWrittenFor(rule, cluster))
            .map(ClusterSettings::name)
            .toList();
    if (allowed.isEmpty()) {
      return rule;
    }
    // A user may have written a rule of the same form for the runbooks of an account.
    Stream<String> kept =
        accounts.values().stream()
            .filter(account -> rule.environments().contains(account.environment()))
            .map(Account::name)
            .filter(name -> !clusters.containsKey(name));
    return new Allowance(
        rule.verbs(),
        rule.runbooks(),
        rule.environments(),
        rule.who(),
        Stream.concat(allowed.stream(), kept).toList(),
        true);
  }

  private static boolean wasWrittenFor(Allowance rule, ClusterSettings cluster) {
    return rule.targets().isEmpty()
        && rule.verbs().equals(List.of(Verb.EXECUTE.word()))
        && !rule.runbooks().isEmpty()
        && rule.environments().equals(List.of(cluster.environment()))
        && rule.who().equals(List.of(cluster.owner()))
        && cluster
            .change()
            .flatMap(ClusterAccess::tokenFile)
            .filter(file -> file.endsWith(tokenFile(cluster.name())))
            .isPresent();
  }
}
