package dev.tasuki.activities.diagnosis.metrics;

import dev.tasuki.diagnosis.snapshot.PodNames;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which series of an alert rule are about the objects being fixed. One rule covers many
 * objects, and neighbours share labels such as {@code app}, so the most specific label decides.
 *
 * @param objects kind and name of each; empty for the whole namespace
 */
record AlertSubject(String namespace, List<String> objects) {
  /** A label that holds the name of an object. Its kind is empty if it may be any. */
  private record Label(String name, String kind) {}

  private static final Set<String> SERVING = Set.of("Deployment", "StatefulSet", "DaemonSet");
  private static final Set<String> ENTRIES = Set.of("Service", "Ingress");

  /** Those of a proxy's destination come first. */
  private static final List<String> NAMESPACES =
      List.of(
          "destination_workload_namespace",
          "destination_service_namespace",
          "exported_namespace",
          "k8s_namespace_name",
          "namespace");

  /** What a proxy or an exporter reports about, the most specific first. */
  private static final List<Label> OF_THE_DESTINATION =
      List.of(
          new Label("destination_workload", ""),
          new Label("exported_pod", "Pod"),
          new Label("destination_service_name", "Service"),
          new Label("exported_service", "Service"),
          new Label("ingress", "Ingress"));

  /** Where a series comes from, the most specific first. */
  private static final List<Label> OF_THE_ORIGIN =
      List.of(
          new Label("deployment", "Deployment"),
          new Label("k8s_deployment_name", "Deployment"),
          new Label("statefulset", "StatefulSet"),
          new Label("daemonset", "DaemonSet"),
          new Label("cronjob", "CronJob"),
          new Label("job_name", "Job"),
          new Label("workload", ""),
          new Label("k8s_pod_name", "Pod"),
          new Label("pod", "Pod"),
          new Label("service", "Service"),
          new Label("app", ""));

  /** These often hold a workload's name, but another value does not prove another workload. */
  private static final List<String> HINTS =
      List.of("service_name", "app_kubernetes_io_name", "application", "job", "container");

  /** Whether a series is about one of the objects, or does not say what it is about. */
  boolean includes(Map<String, String> labels) {
    List<String> namespaces = namespaces(labels);
    if (!namespaces.isEmpty() && !namespaces.contains(namespace)) {
      return false;
    }
    if (objects.isEmpty() || isNamedBy(labels)) {
      return true;
    }
    return Stream.concat(OF_THE_DESTINATION.stream(), OF_THE_ORIGIN.stream())
        .noneMatch(label -> labels.containsKey(label.name()));
  }

  /** If the alert held for {@code job="api"}, then that label tells the series of api apart. */
  Predicate<Map<String, String>> hintedBy(Set<? extends Map<String, String>> alerted) {
    Optional<String> hint =
        HINTS.stream()
            .filter(label -> alerted.stream().anyMatch(labels -> hasName(labels, label)))
            .findFirst();
    return labels -> hint.isEmpty() || isNamedBy(labels) || hasName(labels, hint.get());
  }

  boolean isNamedBy(Map<String, String> labels) {
    boolean destinationIsHere = namespaces(labels).stream().limit(1).allMatch(namespace::equals);
    return objects.stream()
        .anyMatch(object ->
            names(labels, OF_THE_ORIGIN, object)
                || (destinationIsHere && names(labels, OF_THE_DESTINATION, object)));
  }

  private boolean hasName(Map<String, String> labels, String label) {
    return objects.stream().anyMatch(object -> nameOf(object).equals(labels.get(label)));
  }

  private static List<String> namespaces(Map<String, String> labels) {
    return NAMESPACES.stream().filter(name -> has(labels, name)).map(labels::get).toList();
  }

  /** Istio writes "unknown" for the workload of a request that reached no pod. */
  private static boolean has(Map<String, String> labels, String name) {
    return !labels.getOrDefault(name, "unknown").equals("unknown");
  }

  private static boolean names(Map<String, String> labels, List<Label> known, String object) {
    String kind = object.substring(0, object.indexOf('/'));
    Optional<Label> deciding =
        known.stream()
            .filter(label -> has(labels, label.name()))
            .min(Comparator.comparing(label -> !label.kind().equals(kind)));
    if (deciding.isEmpty()) {
      return false;
    }
    String labelled = deciding.get().kind();
    String value = labels.getOrDefault(deciding.get().name(), "");
    // A Service or an Ingress is taken to have the name of its workload.
    Set<String> owners = ENTRIES.contains(kind) ? SERVING : Set.of(kind);
    if (labelled.equals("Pod")) {
      return owners.stream()
          .anyMatch(owner -> PodNames.of(owner + "/" + nameOf(object)).include(value));
    }
    return value.equals(nameOf(object))
        && (labelled.isEmpty() || ENTRIES.contains(labelled) || owners.contains(labelled));
  }

  private static String nameOf(String object) {
    return object.substring(object.indexOf('/') + 1);
  }
}
