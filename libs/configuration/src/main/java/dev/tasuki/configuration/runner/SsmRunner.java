package dev.tasuki.configuration.runner;

import dev.tasuki.configuration.binding.SortedMaps;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Runs scripts through Systems Manager, on instances in the account and region of the step.
 *
 * @param instances the ids of the declared instances
 * @param ec2Tags an instance that has all these tags is declared too; if empty, none is
 * @param stateDirectory where a script's files are kept on the instance; absent for the default
 * @param tags of the listed instances, by their ids
 */
public record SsmRunner(
    List<String> instances,
    SortedMap<String, String> ec2Tags,
    Optional<String> stateDirectory,
    SortedMap<String, SortedMap<String, String>> tags,
    Optional<String> encoding)
    implements RunnerPlace {
  public SsmRunner {
    instances = List.copyOf(instances);
    ec2Tags = SortedMaps.copyOf(ec2Tags);
    tags = SortedMaps.copyOf(tags);
  }

  /** One whose listed instances have no tags, and use UTF-8. */
  public SsmRunner(
      List<String> instances, SortedMap<String, String> ec2Tags, Optional<String> stateDirectory) {
    this(instances, ec2Tags, stateDirectory, new TreeMap<>(), Optional.empty());
  }

  @Override
  public String key() {
    return "ssm";
  }
}
