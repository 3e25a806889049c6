package dev.tasuki.diagnosis.metrics;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The labels by which a source says what a series belongs to. One that it lacks is empty.
 *
 * @param info the metric that has the namespace and the pod, if the series themselves do not
 */
public record MetricLabelNames(
    String namespace,
    String workload,
    String pod,
    String service,
    String container,
    String caller,
    String claim,
    String node,
    String info,
    String queue,
    String group) {
  static final List<String> KEYS =
      List.of(
          "namespace",
          "workload",
          "pod",
          "service",
          "container",
          "caller",
          "claim",
          "node",
          "info",
          "queue",
          "group");

  static MetricLabelNames of(Map<String, String> labels) {
    UnaryOperator<String> label = key -> labels.getOrDefault(key, "");
    return new MetricLabelNames(
        label.apply("namespace"),
        label.apply("workload"),
        label.apply("pod"),
        label.apply("service"),
        label.apply("container"),
        label.apply("caller"),
        label.apply("claim"),
        label.apply("node"),
        label.apply("info"),
        label.apply("queue"),
        label.apply("group"));
  }

  /** The label that names the object of a signal. */
  public String ofObject(Signal signal) {
    return switch (signal.subject()) {
      case NODE -> node;
      case CLAIM -> claim;
      case WORKLOAD, CONTAINER, CALLER, QUEUE ->
          Stream.of(workload, pod, service).filter(name -> !name.isEmpty()).findFirst().orElse("");
    };
  }

  /** The label that tells the series of one object apart; empty if it has one series. */
  public String ofPart(Signal signal) {
    return switch (signal.subject()) {
      case CONTAINER -> container;
      case CALLER -> caller;
      case QUEUE -> queue;
      case WORKLOAD, CLAIM, NODE -> "";
    };
  }
}
