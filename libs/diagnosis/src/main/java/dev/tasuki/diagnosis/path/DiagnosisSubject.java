package dev.tasuki.diagnosis.path;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.catalogue.kubernetes.object.LabelSelectors;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a diagnosis was asked about.
 *
 * @param workloads those behind it; all of the namespace if nothing was named, or a Service that is
 *     gone
 * @param services the Services by which requests enter
 * @param wide it is no single workload, so that other failures in the namespace are of interest
 * @param exists false if what was named is known not to exist
 */
public record DiagnosisSubject(
    List<Workload> workloads, List<ApiObject> services, boolean wide, boolean exists) {

  public DiagnosisSubject {
    workloads = List.copyOf(workloads);
    services = List.copyOf(services);
  }

  static DiagnosisSubject of(
      Cluster cluster,
      List<Workload> everywhere,
      List<Workload> current,
      Services services,
      WorkloadControllers controllers) {
    Diagnose.Input asked = cluster.snapshot().asked();
    String namespace = asked.namespace();
    List<Workload> all =
        everywhere.stream().filter(one -> one.namespace().equals(namespace)).toList();

    if (asked.of().isEmpty()) {
      return new DiagnosisSubject(
          current,
          cluster.all("Service", namespace).toList(),
          true,
          !cluster.lacks("Namespace", "", namespace));
    }
    String kind = asked.of().substring(0, asked.of().indexOf('/'));
    String name = asked.of().substring(kind.length() + 1);
    boolean exists = !cluster.lacks(kind, namespace, name);
    Optional<ApiObject> named = cluster.find(kind, namespace, name);
    if (kind.equals("Service") || kind.equals("Ingress")) {
      List<ApiObject> entries = named.map(one -> entriesOf(cluster, one)).orElse(List.of());
      List<Workload> behind =
          entries.stream().flatMap(one -> services.backends(one).stream()).distinct().toList();
      return new DiagnosisSubject(
          behind.isEmpty() ? namedOrAll(name, all, current) : behind, entries, true, exists);
    }
    List<Workload> found =
        switch (kind) {
          case "Pod" -> all.stream().filter(one -> hasPod(one, name, named)).limit(1).toList();
          case "PodDisruptionBudget" ->
              current.stream()
                  .filter(one -> named.isPresent() && covers(named.get(), one))
                  .toList();
          case "CronJob" ->
              current.stream().filter(one -> one.resource().owner().equals(asked.of())).toList();
          default -> all.stream().filter(one -> one.resource().id().equals(asked.of())).toList();
        };
    return new DiagnosisSubject(
        found,
        found.stream()
            .flatMap(one -> Stream.concat(Stream.of(one), controllers.successors(one).stream()))
            .flatMap(one -> services.of(one).stream())
            .distinct()
            .toList(),
        false,
        exists);
  }

  /** The Services of an Ingress; or a Service, with those that a mesh sends its requests to. */
  private static List<ApiObject> entriesOf(Cluster cluster, ApiObject named) {
    Stream<String> names =
        named.is("Service")
            ? Stream.concat(
                Stream.of(named.name()),
                Routes.from(cluster, named).stream().map(Routes.Destination::service))
            : Services.ofIngress(named).stream().map(one -> one.path("name").asText());
    return names
        .flatMap(name -> cluster.find("Service", named.namespace(), name).stream())
        .distinct()
        .toList();
  }

  /** An alert's "service" is often the name of a workload. */
  private static List<Workload> namedOrAll(
      String name, List<Workload> all, List<Workload> current) {
    List<Workload> named = all.stream().filter(one -> one.resource().name().equals(name)).toList();
    return named.isEmpty() ? current : named;
  }

  /** A pod that is gone is known by its name alone. */
  private static boolean hasPod(Workload workload, String name, Optional<ApiObject> pod) {
    return pod.isPresent() ? workload.pods().contains(new Pod(pod.get())) : workload.named(name);
  }

  private static boolean covers(ApiObject budget, Workload workload) {
    JsonNode selector = budget.at("/spec/selector");
    return selector.isObject() && LabelSelectors.fits(selector, workload.podLabels());
  }

  /** The workload, if there is exactly one. */
  public Optional<Workload> workload() {
    return workloads.size() == 1 ? Optional.of(workloads.getFirst()) : Optional.empty();
  }
}
