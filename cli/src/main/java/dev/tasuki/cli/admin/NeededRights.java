package dev.tasuki.cli.admin;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.oneoff.PossibleCalls;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.iam.FurtherRights;
import dev.tasuki.runbook.iam.WrittenCall;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The permissions that some calls and their runners need, and how a permission is written. */
public final class NeededRights {
  private final List<ContractFacts> calls;
  private final Optional<RunnerPermissions> runners;

  private NeededRights(List<ContractFacts> calls, Optional<RunnerPermissions> runners) {
    this.calls = calls;
    this.runners = runners;
  }

  public static NeededRights of(
      Collection<CheckedRunbook> runbooks, Optional<TasukiConfiguration> configuration) {
    return new NeededRights(
        runbooks.stream().flatMap(runbook -> runbook.calls().stream()).toList(),
        configuration.map(file ->
            RunnerPermissions.of(file, runbooks.stream().map(CheckedRunbook::pin).toList())));
  }

  /** What one-off runs may need. */
  static NeededRights of(PossibleCalls possible, Optional<TasukiConfiguration> configuration) {
    return new NeededRights(
        possible.calls().stream().map(WrittenCall::facts).toList(),
        configuration.map(file -> new RunnerPermissions(file, possible.runners())));
  }

  ClusterRoles clusterRoles() {
    return ClusterRoles.of(calls);
  }

  /** Empty without a configuration. */
  Optional<RunnerPermissions> runners() {
    return runners;
  }

  /** One line for each permission, in English. */
  public SortedSet<String> lines() {
    SortedSet<String> needs =
        new TreeSet<>(
            calls.stream()
                .flatMap(call -> call.permissions().stream())
                .flatMap(NeededRights::withFurther)
                .map(NeededRights::written)
                .toList());
    runners.ifPresent(their -> needs.addAll(their.lines()));
    return needs;
  }

  private static Stream<Permission> withFurther(Permission permission) {
    List<String> further =
        permission instanceof Permission.Iam iam
            ? FurtherRights.of(iam.action(), List.of())
            : List.of();
    return Stream.concat(Stream.of(permission), further.stream().map(Permission.Iam::new));
  }

  /** Formats a permission for display. */
  public static String written(Permission permission) {
    return switch (permission) {
      case Permission.Rbac rbac ->
          "kubernetes: %s %s%s"
              .formatted(
                  String.join(",", rbac.verbs()),
                  rbac.resource(),
                  rbac.group().isEmpty() ? "" : "." + rbac.group());
      case Permission.Iam iam -> "aws: " + iam.action();
      case Permission.SlackScope slack -> "slack: " + slack.scope();
      case Permission.Integration integration -> integration.what();
    };
  }
}
