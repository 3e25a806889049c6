package dev.tasuki.configuration.policy;

import dev.tasuki.runs.start.Target;
import java.util.List;

/**
 * One rule of who may do what.
 *
 * @param verbs words of {@link Verb}
 * @param runbooks ids; empty for any
 * @param environments empty for any
 * @param who groups with {@code @}, members, and integrations as {@code alert:NAME}
 * @param targets names of clusters and accounts; empty for any
 */
public record Allowance(
    List<String> verbs,
    List<String> runbooks,
    List<String> environments,
    List<String> who,
    List<String> targets) {
  public Allowance {
    verbs = List.copyOf(verbs);
    runbooks = List.copyOf(runbooks);
    environments = List.copyOf(environments);
    who = List.copyOf(who);
    targets = List.copyOf(targets);
  }

  /** A rule for all targets of its environments. */
  public Allowance(
      List<String> verbs, List<String> runbooks, List<String> environments, List<String> who) {
    this(verbs, runbooks, environments, who, List.of());
  }

  /**
   * Whether the rule applies on a target. A rule with targets covers a run without a target only if
   * it names its runbooks. The steps of such a run are then checked on their own targets.
   */
  public boolean covers(String target, String environment) {
    return (environments.isEmpty() || environments.contains(environment))
        && (targets.isEmpty()
            || targets.contains(target)
            || (target.equals(Target.none().name()) && !runbooks.isEmpty()));
  }
}
