package dev.tasuki.configuration.runner;

import java.util.List;
import java.util.Optional;

/**
 * Runs scripts in the running pods of declared workloads.
 *
 * @param stateDirectory where a script's files are kept in the container; absent for the default
 */
public record PodRunner(List<RunnerWorkload> workloads, Optional<String> stateDirectory)
    implements RunnerPlace {
  public PodRunner {
    workloads = List.copyOf(workloads);
  }

  @Override
  public String key() {
    return "pod";
  }

  @Override
  public boolean hasApplicationIdentity() {
    return true;
  }
}
