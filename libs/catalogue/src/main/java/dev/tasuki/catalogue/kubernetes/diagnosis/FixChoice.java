package dev.tasuki.catalogue.kubernetes.diagnosis;

import java.util.Locale;
import java.util.Set;

/** Whether {@code workload-diagnose} makes the fix of a cause itself, and if not, why. */
public enum FixChoice {
  /** It makes the fix, after approval. */
  OWN,
  /** It makes the fix only if its start allows changes of protected objects. */
  PROTECTED,
  /** GitOps or an operator would take the fix back. */
  REVERTED,
  /** It has no step for this fix. */
  OTHER;

  private static final Set<String> WORKLOADS = Set.of("Deployment", "StatefulSet", "DaemonSet");

  /** Those that the block {@code field-restore} has a step for. */
  private static final Set<String> WITH_FIELDS =
      Set.of(
          "ConfigMap",
          "Deployment",
          "HorizontalPodAutoscaler",
          "Ingress",
          "Namespace",
          "NetworkPolicy",
          "ResourceQuota",
          "Role",
          "Service",
          "StatefulSet");

  /** Helm is missing, since it takes a change back only at the next upgrade. */
  private static final Set<String> REVERTING = Set.of("argocd", "flux", "controller");

  /**
   * What the choice depends on.
   *
   * @param finalizer whether the cause is a finalizer, which is never removed
   * @param object kind and name of the object to change
   * @param tool what manages that object; empty for nothing
   */
  public record Proposed(
      Fix.Action action, boolean finalizer, String namespace, String object, String tool) {
    private String kind() {
      return object.split("/", -1)[0];
    }
  }

  public static FixChoice of(Proposed fix) {
    if (!hasStepFor(fix)) {
      return OTHER;
    }
    if (fix.action() != Fix.Action.RESTART && REVERTING.contains(fix.tool())) {
      return REVERTED;
    }
    return isProtected(fix) ? PROTECTED : OWN;
  }

  private static boolean hasStepFor(Proposed fix) {
    return switch (fix.action()) {
      case UNCORDON, REMOVE_TAINT, RAISE_QUOTA -> true;
      case ROLL_BACK, RAISE_MEMORY, RAISE_CPU, RESTART ->
          !fix.finalizer() && WORKLOADS.contains(fix.kind());
      case SET_FIELD -> !fix.finalizer() && WITH_FIELDS.contains(fix.kind());
      case GROW_VOLUME, DELETE, RERUN, MANUAL -> false;
    };
  }

  private static boolean isProtected(Proposed fix) {
    return fix.kind().equals("Namespace")
        || fix.kind().equals("Role")
        || fix.namespace().equals("kube-system");
  }

  /** The name used in expressions. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
