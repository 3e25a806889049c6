package dev.tasuki.configuration.policy;

import java.util.List;

/**
 * One rule of who may do what.
 *
 * @param verbs words of {@link Verb}
 * @param runbooks ids; empty for any
 * @param environments empty for any
 * @param who groups with {@code @}, members, and integrations as {@code alert:NAME}
 */
public record Allowance(
    List<String> verbs, List<String> runbooks, List<String> environments, List<String> who) {
  public Allowance {
    verbs = List.copyOf(verbs);
    runbooks = List.copyOf(runbooks);
    environments = List.copyOf(environments);
    who = List.copyOf(who);
  }
}
