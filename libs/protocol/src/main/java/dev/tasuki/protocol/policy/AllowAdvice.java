package dev.tasuki.protocol.policy;

import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.AllowRulesWithoutTargets;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.runbook.library.ShippedFiles;
import dev.tasuki.runs.view.parts.UnavailableFix;
import dev.tasuki.values.message.Text;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Finds the command or chart value that lets the owner of a cluster execute a runbook there. */
public record AllowAdvice(TasukiConfiguration configuration) {
  private static final String TEAM = "@team";

  /**
   * The token file that {@code tasuki allow} writes, relative to tasuki.yml. A cluster keeps the
   * file that release 0.4.0 has written for it.
   */
  public static Path tokenFile(ClusterSettings cluster) {
    Path earlier = AllowRulesWithoutTargets.tokenFile(cluster.name());
    return changesWith(cluster, earlier)
        ? earlier
        : Path.of("secrets", cluster.name() + ".change-identity.token");
  }

  /**
   * A refusal with its remedy; absent if neither the command nor the chart would help this user.
   *
   * @param groups of the user
   * @param refusal puts the advice into its sentence
   */
  public Optional<Text> of(
      List<String> groups, String runbook, String target, UnaryOperator<Text> refusal) {
    ClusterSettings cluster = configuration.clusters().get(target);
    if (cluster == null || cluster.owner().isEmpty() || !groups.contains(cluster.owner())) {
      return Optional.empty();
    }
    String name = WorkloadFixes.RUNBOOKS.contains(runbook) ? WorkloadFixes.NAME : runbook;
    if (RoleSource.of(configuration, cluster) == RoleSource.TRIAL
        && groups.contains(TEAM)
        && ShippedFiles.folders().containsKey(runbook)) {
      return Optional.of(
          UnavailableFix.withRemedy(
              refusal.apply(Text.of("policy.remedy.chart")),
              "--reuse-values --set 'trial.allow={" + allowedWith(name, target) + "}'"));
    }
    if (cluster.access().login() instanceof ClusterAccess.Login.Kubeconfig
        && (cluster.change().isEmpty() || changesWith(cluster, tokenFile(cluster)))) {
      return Optional.of(
          UnavailableFix.withRemedy(
              refusal.apply(Text.of("policy.remedy.command")),
              "tasuki allow "
                  + name
                  + (configuration.clusters().size() > 1 ? " --cluster " + target : "")));
    }
    return Optional.empty();
  }

  static boolean changesWith(ClusterSettings cluster, Path token) {
    return cluster
        .change()
        .flatMap(ClusterAccess::tokenFile)
        .filter(file -> file.endsWith(token))
        .isPresent();
  }

  /** What a runbook should have in a cluster by now, of the rights that it needs to execute. */
  public ClusterRoles expected(ClusterSettings cluster, String runbook, ClusterRoles needed) {
    if (!RoleSource.of(configuration, cluster).grantsByRunbook()
        || isExecutable(cluster, runbook)) {
      return needed;
    }
    return new ClusterRoles(
        needed.read().stream().filter(rule -> !ClusterRoles.isSensitive(rule)).toList(), List.of());
  }

  private boolean isExecutable(ClusterSettings cluster, String runbook) {
    String execute = Verb.EXECUTE.word();
    return configuration.policy().may().stream()
            .filter(rule ->
                rule.verbs().contains(execute)
                    && rule.covers(cluster.name(), cluster.environment()))
            .anyMatch(rule -> rule.runbooks().isEmpty() || rule.runbooks().contains(runbook))
        || configuration.api().clients().values().stream()
            .filter(client ->
                client.modes().contains(execute) && client.targets().contains(cluster.name()))
            .anyMatch(client -> client.runbooks().contains(runbook));
  }

  private boolean fitsTrialAllow(String runbook) {
    return ShippedFiles.folders().containsKey(runbook)
        || configuration.runners().values().stream()
            .anyMatch(runner -> runner.runbooks().contains(runbook));
  }

  /**
   * Helm replaces the list, so the new value repeats what is allowed already. The chart writes that
   * as the second rule, before those of the user.
   */
  private String allowedWith(String name, String target) {
    List<String> names = new ArrayList<>();
    configuration.policy().may().stream()
        .skip(1)
        .limit(1)
        .filter(rule -> rule.verbs().contains(Verb.EXECUTE.word()))
        .filter(rule -> rule.who().equals(List.of(TEAM)) && rule.targets().equals(List.of(target)))
        .filter(rule -> rule.runbooks().stream().allMatch(this::fitsTrialAllow))
        .forEach(rule -> names.addAll(rule.runbooks()));
    names.add(name);
    if (name.equals(WorkloadFixes.NAME) || names.containsAll(WorkloadFixes.RUNBOOKS)) {
      names.replaceAll(id -> WorkloadFixes.RUNBOOKS.contains(id) ? WorkloadFixes.NAME : id);
    }
    return String.join(",", names.stream().distinct().toList());
  }
}
