package dev.tasuki.runbook.runner;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.configuration.runner.JobRunner;
import dev.tasuki.configuration.runner.PodRunner;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.RunnerSecret;
import dev.tasuki.configuration.runner.RunnerWorkload;
import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * What the two identities of a cluster need in one namespace to serve runners. These are Roles,
 * because the right to create Jobs or to exec in every namespace would amount to cluster-admin.
 *
 * @param secrets the names of the Secrets that the identity for reads must get
 */
public record RunnerRoles(String namespace, ClusterRoles rules, List<String> secrets) {
  private static final String RBAC = "rbac.authorization.k8s.io/v1";

  public RunnerRoles {
    secrets = List.copyOf(secrets);
  }

  /** Returns the roles for those of the runners that list this cluster, sorted by namespace. */
  public static List<RunnerRoles> of(Collection<Runner> runners, String cluster) {
    List<Runner> here =
        runners.stream().filter(runner -> runner.targets().contains(cluster)).toList();
    List<RunnerSecret.InKubernetes> secrets =
        here.stream()
            .flatMap(runner -> runner.secrets().values().stream())
            .filter(RunnerSecret.InKubernetes.class::isInstance)
            .map(RunnerSecret.InKubernetes.class::cast)
            .toList();
    return Stream.concat(
            here.stream().flatMap(runner -> runner.namespaces().stream()),
            secrets.stream().map(RunnerSecret.InKubernetes::namespace))
        .distinct()
        .sorted()
        .map(namespace ->
            new RunnerRoles(
                namespace,
                ClusterRoles.split(
                    here.stream().flatMap(runner -> rights(runner, namespace).stream()).toList()),
                secrets.stream()
                    .filter(secret -> secret.namespace().equals(namespace))
                    .map(RunnerSecret.InKubernetes::name)
                    .distinct()
                    .sorted()
                    .toList()))
        .toList();
  }

  private static List<Permission.Rbac> rights(Runner runner, String namespace) {
    if (!runner.namespaces().contains(namespace)) {
      return List.of();
    }
    List<Permission.Rbac> rights = new ArrayList<>();
    rights.add(rule("", "pods", "get", "list"));
    rights.add(rule("", "pods/exec", "get", "create"));
    if (runner.place() instanceof JobRunner) {
      rights.add(rule("batch", "jobs", "get", "list", "create", "delete"));
      rights.add(rule("", "events", "list"));
      rights.add(rule("", "services", "list"));
    }
    for (RunnerWorkload workload : runner.workloads()) {
      if (workload.namespace().equals(namespace)) {
        rights.add(rule("apps", workload.kind().toLowerCase(Locale.ROOT) + "s", "get"));
        if (runner.place() instanceof PodRunner) {
          rights.add(
              rule(
                  "apps",
                  workload.kind().equals("Deployment") ? "replicasets" : "controllerrevisions",
                  "list"));
        }
      }
    }
    return List.copyOf(rights);
  }

  private static Permission.Rbac rule(String group, String resource, String... verbs) {
    return new Permission.Rbac(group, resource, List.of(verbs));
  }

  /** The manifest of the Role for the identity that reads. */
  public Map<String, Object> readRole(String name) {
    List<Object> all = new ArrayList<>(rules.read().stream().map(ClusterRoles::rule).toList());
    if (!secrets.isEmpty()) {
      SortedMap<String, Object> named = ClusterRoles.rule(rule("", "secrets", "get"));
      named.put("resourceNames", secrets);
      all.add(named);
    }
    return role(name, all);
  }

  /** The same for the identity that changes; absent if the namespace only holds Secrets. */
  public Optional<Map<String, Object>> changeRole(String name) {
    return rules.change().isEmpty()
        ? Optional.empty()
        : Optional.of(role(name, rules.change().stream().map(ClusterRoles::rule).toList()));
  }

  private Map<String, Object> role(String name, List<?> all) {
    return Json.tree(
        Map.of(
            "apiVersion",
            RBAC,
            "kind",
            "Role",
            "metadata",
            Map.of("name", name, "namespace", namespace),
            "rules",
            all));
  }
}
