package dev.tasuki.activities.gitops.compare;

import java.util.Map;

/** Compares a rendered value with one that the API server has completed and rewritten. */
public final class LiveValues {
  /** The defaults of pod templates, Services and workloads, by their last keys. */
  private static final Map<String, String> DEFAULTS =
      Map.ofEntries(
          Map.entry("apiVersion", "v1"),
          Map.entry("defaultMode", "420"),
          Map.entry("divisor", "0"),
          Map.entry("dnsPolicy", "ClusterFirst"),
          Map.entry("expirationSeconds", "3600"),
          Map.entry("failureThreshold", "3"),
          Map.entry("imagePullPolicy", "Always|IfNotPresent"),
          Map.entry("path", "/"),
          Map.entry("periodSeconds", "10"),
          Map.entry("protocol", "TCP"),
          Map.entry("replicas", "1"),
          Map.entry("restartPolicy", "Always"),
          Map.entry("schedulerName", "default-scheduler"),
          Map.entry("scheme", "HTTP"),
          Map.entry("serviceAccount", ".*"),
          Map.entry("successThreshold", "1"),
          Map.entry("terminationGracePeriodSeconds", "30"),
          Map.entry("terminationMessagePath", "/dev/termination-log"),
          Map.entry("terminationMessagePolicy", "File"),
          Map.entry("timeoutSeconds", "1"));

  private LiveValues() {}

  /** Each value is empty if the field is absent. */
  public static boolean agree(ObjectField field, String rendered, String live) {
    if (rendered.isEmpty()) {
      return live.matches(DEFAULTS.getOrDefault(field.path().getLast(), "")) || live.isEmpty();
    }
    // The API server drops most fields that are false or 0, and writes 1024Mi as 1Gi.
    return live.isEmpty()
        ? rendered.matches("false|0")
        : field.digest(rendered).equals(field.digest(live));
  }
}
