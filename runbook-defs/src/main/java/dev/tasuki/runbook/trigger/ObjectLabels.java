package dev.tasuki.runbook.trigger;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The labels of an alert under names without case and separators, so that {@code pod_name} and
 * {@code PodName} are one. It also tells the labels of the exporter from those of the object.
 */
final class ObjectLabels {
  /** Programs that report on something other than themselves. */
  private static final Pattern EXPORTER =
      Pattern.compile(
          "exporter|kube-?state-?metrics|(^|[-/])(ksm|kubelet|cadvisor|apiserver|pushgateway|blackbox|yace)($|[-/])");

  /** The exporters that report the object's namespace instead of their own. */
  private static final Pattern OF_NAMESPACES =
      Pattern.compile("kube-?state-?metrics|ksm|kubelet|cadvisor");

  private static final Pattern OF_NODES = Pattern.compile("node[-_]?exporter|^node$|kubelet");

  /**
   * The CloudWatch labels to ignore: they hold a metric namespace, and a workload name without its
   * kind.
   */
  private static final Set<String> NOT_OF_KUBERNETES = Set.of("namespace", "PodName");

  private final Map<String, String> values = new HashMap<>();

  ObjectLabels(String source, Map<String, String> labels) {
    new TreeMap<>(labels)
        .descendingMap()
        .forEach((name, value) -> {
          if (!value.isEmpty()
              && !(source.equals("cloudwatch") && NOT_OF_KUBERNETES.contains(name))) {
            values.putIfAbsent(AlertFailure.plain(name), value);
          }
        });
  }

  /** The first of these that it has; else empty. */
  String first(String... names) {
    return Stream.of(names)
        .map(name -> values.getOrDefault(name, ""))
        .filter(value -> !value.isEmpty())
        .findFirst()
        .orElse("");
  }

  /** Empty if it names an exporter. */
  String own(String name) {
    boolean ofApiServer = first(name).equals("kubernetes");
    return ofApiServer || EXPORTER.matcher(first(name)).find() ? "" : first(name);
  }

  boolean reportedByExporter() {
    return reporter(EXPORTER);
  }

  boolean reportedByNode() {
    return reporter(OF_NODES) || first("instance").endsWith(":9100");
  }

  /** Whether {@code instance} is the address of kube-state-metrics, which is no node's. */
  boolean reportedByStateMetrics() {
    return reporter(OF_NAMESPACES) && !reportedByNode();
  }

  /**
   * Whether {@code namespace} is where the exporter runs. Prometheus Operator adds that label, with
   * {@code pod} and {@code service}, to each metric that has none.
   */
  boolean namespaceIsTheExporters() {
    if (!first("pod").isEmpty()) {
      return own("pod").isEmpty();
    }
    return reportedByExporter() && (!reporter(OF_NAMESPACES) || !first("service").isEmpty());
  }

  /** Whether {@code pod} or {@code service} is that of an exporter. */
  boolean nameTheExporter() {
    return Stream.of("pod", "service").anyMatch(name -> !own(name).equals(first(name)));
  }

  private boolean reporter(Pattern program) {
    return Stream.of("job", "service").anyMatch(name -> program.matcher(first(name)).find());
  }
}
