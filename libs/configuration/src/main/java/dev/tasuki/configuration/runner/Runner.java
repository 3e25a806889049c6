package dev.tasuki.configuration.runner;

import dev.tasuki.configuration.binding.SortedMaps;
import java.util.List;
import java.util.SortedMap;

/**
 * A place where the operator lets scripts run.
 *
 * @param identities by name, at least one
 * @param secrets by the names that runbooks write as {@code secret:runner/NAME}
 * @param runbooks the ids of the runbooks that may use it
 * @param targets the clusters and accounts whose steps may use it; if empty, only steps without a
 *     target may
 * @param ungated the digests of the scripts that may run without an approval
 * @param trustsAuthors whether every script of the listed runbooks may run without an approval
 */
public record Runner(
    String name,
    RunnerPlace place,
    SortedMap<String, RunnerIdentity> identities,
    SortedMap<String, RunnerSecret> secrets,
    List<String> runbooks,
    List<String> targets,
    List<String> ungated,
    boolean trustsAuthors) {
  public static final String KEY = "runners";

  public Runner {
    identities = SortedMaps.copyOf(identities);
    secrets = SortedMaps.copyOf(secrets);
    runbooks = List.copyOf(runbooks);
    targets = List.copyOf(targets);
    ungated = List.copyOf(ungated);
  }

  /** The workloads whose pods or template it uses. */
  public List<RunnerWorkload> workloads() {
    return switch (place) {
      case PodRunner pod -> pod.workloads();
      case JobRunner job ->
          job.source() instanceof JobRunner.FromTemplate template
              ? List.of(template.workload())
              : List.of();
      case SshRunner _, SsmRunner _, LocalRunner _, UserSshRunner _ -> List.of();
    };
  }

  /** The namespaces in which its scripts run. */
  public List<String> namespaces() {
    return place instanceof JobRunner job
        ? List.of(job.namespace())
        : workloads().stream().map(RunnerWorkload::namespace).distinct().toList();
  }

  /** Whether its hosts or its secrets come from the AWS account of a step. */
  public boolean needsAccount() {
    return usesInstances()
        || secrets.values().stream()
            .anyMatch(secret ->
                secret instanceof RunnerSecret.InSecretsManager
                    || secret instanceof RunnerSecret.InParameterStore);
  }

  /** Whether it reaches or finds its hosts through the AWS account of a step. */
  public boolean usesInstances() {
    return place instanceof SsmRunner
        || (place instanceof SshRunner ssh && !ssh.ec2Tags().isEmpty());
  }
}
