package dev.tasuki.simulator;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.Map;

/**
 * The tries of each step. A try counts once, whether the run has called a worker for it, a
 * responder has marked it as done, or both.
 */
final class ChangeTries {
  private final SetMultimap<StepId, Try> tries = HashMultimap.create();

  /** The attempts of one try share a group, from which their token is derived. */
  private record Try(String host, int group) {}

  void add(StepId step, Map<String, Object> input, int group) {
    Object host = input.getOrDefault("host", input.getOrDefault("text", ""));
    tries.put(step, new Try(host.toString(), group));
  }

  /** A try whose inputs were never computed has a template for its host, which can be any host. */
  long count(StepId step, String host) {
    return tries.get(step).stream()
        .filter(it -> it.host.equals(host) || it.host.contains("${"))
        .map(Try::group)
        .distinct()
        .count();
  }
}
