package dev.tasuki.configuration.workflow;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Which workflow is started, where and how. An approval is bound to all of it.
 *
 * @param arguments the inputs that are passed by position; empty to pass them as one object
 */
public record WorkflowRoute(
    String address, String namespace, String taskQueue, String type, List<String> arguments) {
  public WorkflowRoute {
    arguments = List.copyOf(arguments);
  }

  public SortedMap<String, Object> approvalFacts() {
    return new TreeMap<>(
        Map.of("address", address, "namespace", namespace, "taskQueue", taskQueue, "type", type));
  }

  public boolean sharesNamespaceWith(WorkflowRoute other) {
    return address.equals(other.address) && namespace.equals(other.namespace);
  }
}
