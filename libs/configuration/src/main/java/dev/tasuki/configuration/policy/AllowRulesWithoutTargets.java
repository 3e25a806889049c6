package dev.tasuki.configuration.policy;

import static java.util.stream.Collectors.joining;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.values.message.Text;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Refuses the rules that {@code tasuki allow} of release 0.4.0 wrote. Such a rule was meant for one
 * cluster, but names only its environment, so it would grant rights on the other clusters too. It
 * is recognized by its form, and by the name of that cluster's token file.
 */
public record AllowRulesWithoutTargets(
    SortedMap<String, ClusterSettings> clusters, SortedMap<String, Account> accounts) {
  /** The token file that 0.4.0 wrote for a cluster, relative to tasuki.yml. */
  public static Path tokenFile(String cluster) {
    return Path.of("secrets", cluster + ".changes.token");
  }

  /** Reports each such rule of the section {@code policy}, with the targets to write into it. */
  void refuse(List<Allowance> rules, Binder in) {
    for (Allowance rule : rules) {
      List<String> allowed =
          clusters.values().stream()
              .filter(cluster -> wasWrittenFor(rule, cluster))
              .map(ClusterSettings::name)
              .toList();
      if (!allowed.isEmpty()) {
        String targets = Stream.concat(allowed.stream(), accountsOf(rule)).collect(joining(", "));
        in.refuse(
            "may",
            Text.of("rule.without-targets", String.join(", ", rule.runbooks())),
            Text.of("rule.without-targets.hint", targets));
      }
    }
  }

  /** A user may have written a rule of the same form for the runbooks of an account. */
  private Stream<String> accountsOf(Allowance rule) {
    return accounts.values().stream()
        .filter(account -> rule.environments().contains(account.environment()))
        .map(Account::name)
        .filter(name -> !clusters.containsKey(name));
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
