package dev.tasuki.configuration.runner;

import dev.tasuki.configuration.binding.SortedMaps;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Runs scripts through Systems Manager, on instances in the account and region of the step.
 *
 * @param instances the ids of the declared instances
 * @param ec2Tags an instance that has all these tags is declared too; if empty, none is
 * @param stateDirectory where a script's files are kept on the instance; absent for the default
 */
public record SsmRunner(
    List<String> instances, SortedMap<String, String> ec2Tags, Optional<String> stateDirectory)
    implements RunnerPlace {
  public SsmRunner {
    instances = List.copyOf(instances);
    ec2Tags = SortedMaps.copyOf(ec2Tags);
  }

  @Override
  public String key() {
    return "ssm";
  }
}
