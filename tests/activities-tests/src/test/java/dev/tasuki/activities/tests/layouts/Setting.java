package dev.tasuki.activities.tests.layouts;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import java.util.List;

/**
 * What a commit may change about a workload. Each has good, bad and other values, in this order.
 */
public enum Setting {
  TAG("image.tag", "1.4.1 1.5.0 1.3.0", "v2 v20 v1", "1.10 1.20 1.9", "a1b2c3d 9f8e7d6 0c0ffee"),
  MEMORY("resources.limits.memory", "256Mi 64Mi 512Mi", "1Gi 128Mi 2Gi"),
  REPLICAS("replicaCount", "2 0 3", "1 0 4"),
  TIMEOUT("env.timeout", "30 3 60", "30s 30ms 1m"),
  PROBE("probe.path", "/healthz /ready /ping"),
  TARGET_PORT("service.targetPort", "8080 80 9090"),
  STORE_PORT("config.storePort", "7000 7001 6379");

  private final String inValues;
  private final ImmutableList<String> choices;

  Setting(String inValues, String... choices) {
    this.inValues = inValues;
    this.choices = ImmutableList.copyOf(choices);
  }

  /** Its key in the values of a chart, below the workload's name. */
  String inValues() {
    return inValues;
  }

  List<String> values(long seed) {
    return Splitter.on(' ').splitToList(choices.get(Math.floorMod(seed, choices.size())));
  }

  Object typed(String value) {
    return this == REPLICAS || this == TARGET_PORT ? Integer.valueOf(value) : value;
  }
}
