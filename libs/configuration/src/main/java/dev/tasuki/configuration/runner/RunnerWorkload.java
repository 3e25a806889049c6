package dev.tasuki.configuration.runner;

import java.util.List;
import java.util.Locale;

/**
 * A workload in whose pods, or from whose template, scripts may run.
 *
 * @param kind Deployment, StatefulSet or DaemonSet
 * @param containers those that may be used, of which the first is the default; empty for all
 */
public record RunnerWorkload(String namespace, String kind, String name, List<String> containers) {
  static final List<String> KINDS = List.of("Deployment", "StatefulSet", "DaemonSet");

  public RunnerWorkload {
    containers = List.copyOf(containers);
  }

  /** As kubectl takes it, such as {@code deployment/web}. */
  public String reference() {
    return kind.toLowerCase(Locale.ROOT) + "/" + name;
  }
}
