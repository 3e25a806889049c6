package dev.tasuki.starter.failure;

import dev.tasuki.runs.view.RunView;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** A workload without its kind, so that its pods and a Service of the same name are equal to it. */
record WorkloadName(String namespace, String name) {
  /** What a Deployment, a DaemonSet or Job, and a StatefulSet append to the names of their pods. */
  private static final Pattern OF_A_REPLICA =
      Pattern.compile("((-[4-9bcdf]{5,10})?-[b-df-hj-np-tv-xz24-9]{5}|-\\d+)$");

  /** Takes an object such as {@code Pod/api-0}. */
  static WorkloadName of(String namespace, String object) {
    String name = object.substring(object.indexOf('/') + 1);
    return new WorkloadName(
        namespace, object.startsWith("Pod/") ? OF_A_REPLICA.matcher(name).replaceFirst("") : name);
  }

  /** The workload that a run was started for. */
  static Optional<WorkloadName> of(RunView run) {
    Map<String, Object> parameters = run.start().parameters();
    return parameters.get("namespace") instanceof String namespace
            && parameters.get("workload") instanceof String workload
            && !workload.isEmpty()
        ? Optional.of(of(namespace, workload))
        : Optional.empty();
  }
}
