package dev.tasuki.activities.gitops;

import dev.tasuki.diagnosis.snapshot.ApiFields;
import java.util.List;
import java.util.Map;

/** Which of the fields that a release changed can explain a cause. */
final class ReleaseSuspects {
  /** The keys of a pod template that a cause points at, by a pattern of its kind. */
  private static final Map<String, String> KEYS =
      Map.of(
          "image-.*", "image|imagePullSecrets|imagePullPolicy",
          "readiness-probe", "readinessProbe|startupProbe|ports",
          "liveness-probe", "livenessProbe|startupProbe|ports",
          "memory-limit|request-too-large|no-room|quota|cpu-throttled", "resources",
          "node-selector|pod-affinity",
              "nodeSelector|affinity|tolerations|topologySpreadConstraints",
          "command", "command|args",
          "config-missing|claim-missing|mount", "valueFrom|envFrom|volumes|volumeMounts",
          "dns-policy|dns-config", "dnsPolicy|dnsConfig|hostNetwork");

  private ReleaseSuspects() {}

  /** Those that the cause points at; else all that can change what a program does; else all. */
  static List<FaultyFields.Field> among(List<FaultyFields.Field> fields, String cause) {
    List<FaultyFields.Field> active = fields.stream().filter(one -> !isInert(one)).toList();
    List<FaultyFields.Field> pointed = fields.stream().filter(one -> pointsAt(cause, one)).toList();
    boolean labelsMatter = cause.matches("service-selector|network-policy|pod-affinity");
    return !pointed.isEmpty() ? pointed : active.isEmpty() || labelsMatter ? fields : active;
  }

  private static boolean pointsAt(String cause, FaultyFields.Field field) {
    if (cause.matches("wrong-address|config-changed")) {
      return field.field().path().stream().anyMatch(key -> key.matches("env|envFrom|args"))
          || field.field().isDerived(field.earlier(), field.faulty());
    }
    // A higher limit does not cause a kill.
    return !(cause.matches("memory-limit|cpu-throttled") && isInert(field))
        && KEYS.entrySet().stream()
            .filter(row -> cause.matches(row.getKey()))
            .anyMatch(
                row -> field.field().path().stream().anyMatch(key -> key.matches(row.getValue())));
  }

  /** A raised limit, or a label that configures no other program, such as a mesh. */
  private static boolean isInert(FaultyFields.Field field) {
    List<String> path = field.field().path();
    if (path.contains("limits")) {
      return field.faulty().isEmpty()
          || (!field.earlier().isEmpty()
              && ApiFields.quantity(field.faulty()) > ApiFields.quantity(field.earlier()));
    }
    return path.size() > 2
        && path.get(2).equals("metadata")
        && !field.field().isDerived(field.earlier(), field.faulty())
        && path.getLast().matches("[^/]*|(app\\.kubernetes\\.io|helm\\.sh)/.*");
  }
}
