package dev.tasuki.configuration.policy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One rule of the policy.
 *
 * @param risks words such as {@code disruptive}; empty for any
 * @param environments empty for any
 * @param approvers groups; {@code @owner} is the group that owns the target
 * @param number of approvals, each by another person of any of these groups
 * @param each one approval of each of the groups is needed instead
 * @param severities of the run's incident; empty for any, and for runs outside incidents
 * @param rolloutLimit how long an approval lasts at most while its run keeps working
 */
public record GateRule(
    List<String> risks,
    List<String> environments,
    List<String> approvers,
    int number,
    Duration expires,
    Duration validFor,
    boolean each,
    List<String> severities,
    Optional<Duration> rolloutLimit) {

  public GateRule {
    risks = List.copyOf(risks);
    environments = List.copyOf(environments);
    approvers = List.copyOf(approvers);
    severities = List.copyOf(severities);
  }

  /** One for runs in and outside incidents. */
  public GateRule(
      List<String> risks,
      List<String> environments,
      List<String> approvers,
      int number,
      Duration expires,
      Duration validFor,
      boolean each) {
    this(
        risks,
        environments,
        approvers,
        number,
        expires,
        validFor,
        each,
        List.of(),
        Optional.empty());
  }
}
