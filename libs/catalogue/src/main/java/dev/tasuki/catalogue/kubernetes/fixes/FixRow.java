package dev.tasuki.catalogue.kubernetes.fixes;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The runbook that makes one kind of fix.
 *
 * @param objects the kinds of object that it can change; empty for all
 * @param parameters their values may hold {@link FixPlaceholders}
 */
public record FixRow(
    Set<Reverter> reverters, List<String> objects, String runbook, Map<String, String> parameters) {
  public static final String IN_CLUSTER = "workload-diagnose";
  static final String IN_GIT = "gitops-fix";

  /** Creates a row that holds whoever controls the object. */
  static FixRow to(String runbook, Map<String, String> parameters) {
    return new FixRow(EnumSet.allOf(Reverter.class), List.of(), runbook, parameters);
  }

  FixRow under(Reverter first, Reverter... more) {
    return new FixRow(EnumSet.of(first, more), objects, runbook, parameters);
  }

  FixRow of(String... kinds) {
    return new FixRow(reverters, List.of(kinds), runbook, parameters);
  }

  FixRow ofWorkloads() {
    return of("Deployment", "StatefulSet", "DaemonSet");
  }

  boolean matches(String object, Reverter reverter) {
    return reverters.contains(reverter)
        && (objects.isEmpty() || objects.contains(object.split("/", -1)[0]));
  }

  /** Whether the runbook changes this object only if a responder asks for that explicitly. */
  public boolean protects(String namespace, String object) {
    return (runbook.equals(IN_CLUSTER) || runbook.equals(IN_GIT))
        && (namespace.equals("kube-system") || object.matches("(Role|Namespace)(/.*)?"));
  }
}
