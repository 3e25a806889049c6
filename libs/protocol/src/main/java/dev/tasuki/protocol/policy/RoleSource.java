package dev.tasuki.protocol.policy;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Allowance;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterSettings;
import java.util.List;

/** What gives Tasuki its roles in a cluster. Advice that uses another way can take rights away. */
public enum RoleSource {
  /** The chart's trial, from {@code trial.allow} and the runners. */
  TRIAL,
  /** The chart with separate workers, from {@code thisCluster.roles}. */
  CHART,
  /**
   * {@code tasuki allow}. The user's own kubeconfig reads, as {@code tasuki init} has set it up.
   */
  ALLOW,
  /** An operator, who applies what {@code tasuki permissions} prints. */
  OPERATOR;

  private static final String TEAM = "@team";
  private static final Allowance FIRST_RULE_OF_THE_TRIAL =
      new Allowance(List.of(Verb.COMMAND.word()), List.of(), List.of(), List.of(TEAM));

  public static RoleSource of(TasukiConfiguration configuration, ClusterSettings cluster) {
    boolean embedded = configuration.temporal().database().isPresent();
    if (cluster.access().login() instanceof ClusterAccess.Login.InCluster) {
      return (embedded || cluster.owner().equals(TEAM))
              && configuration.policy().may().indexOf(FIRST_RULE_OF_THE_TRIAL) == 0
          ? TRIAL
          : CHART;
    }
    boolean byAllow =
        cluster.change().isEmpty()
            ? embedded
            : AllowAdvice.changesWith(cluster, AllowAdvice.tokenFile(cluster));
    return byAllow && cluster.access().login() instanceof ClusterAccess.Login.Kubeconfig
        ? ALLOW
        : OPERATOR;
  }

  /** Whether a runbook gets its rights only once it is allowed. */
  public boolean grantsByRunbook() {
    return this == TRIAL || this == ALLOW;
  }
}
