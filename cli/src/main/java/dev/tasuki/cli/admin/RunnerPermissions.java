package dev.tasuki.cli.admin;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.runbook.iam.RunnerRights;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.runner.RunnerCalls;
import dev.tasuki.runbook.runner.RunnerRoles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The permissions that {@code tasuki permissions} prints for the runners of some runbooks. */
record RunnerPermissions(TasukiConfiguration configuration, List<Runner> runners) {
  static RunnerPermissions of(TasukiConfiguration configuration, List<PinnedRunbook> runbooks) {
    return new RunnerPermissions(
        configuration,
        runbooks.stream()
            .flatMap(one -> RunnerCalls.runnersOf(one, configuration.runners()).stream())
            .distinct()
            .toList());
  }

  /** One line for each permission, in any cluster or account. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    RunnerRights.actions(runners, configuration)
        .forEach(action -> lines.add(NeededRights.written(new Permission.Iam(action))));
    for (String cluster : configuration.clusters().keySet()) {
      for (RunnerRoles roles : RunnerRoles.of(runners, cluster)) {
        Stream.of(
                roles.rules().read().stream(),
                roles.rules().change().stream(),
                roles.secrets().stream()
                    .map(name -> new Permission.Rbac("", "secrets/" + name, List.of("get"))))
            .flatMap(rules -> rules)
            .forEach(rule -> lines.add(NeededRights.written(rule) + " -n " + roles.namespace()));
      }
    }
    return lines;
  }

  /**
   * The Roles for a cluster; absent if it is unknown, or if none is named and the clusters differ.
   */
  Optional<List<Map<String, Object>>> manifests(String prefix, Optional<String> cluster) {
    List<List<RunnerRoles>> choices =
        configuration.clusters().keySet().stream()
            .filter(name -> cluster.orElse(name).equals(name))
            .map(name -> RunnerRoles.of(runners, name))
            .distinct()
            .toList();
    if (choices.size() > 1 || (choices.isEmpty() && cluster.isPresent())) {
      return Optional.empty();
    }
    List<Map<String, Object>> manifests = new ArrayList<>();
    for (RunnerRoles roles : choices.stream().flatMap(List::stream).toList()) {
      manifests.add(roles.readRole(prefix + "-read"));
      roles.changeRole(prefix + "-change").ifPresent(manifests::add);
    }
    return Optional.of(manifests);
  }
}
