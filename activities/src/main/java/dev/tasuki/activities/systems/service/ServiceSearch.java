package dev.tasuki.activities.systems.service;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the installations of a program among a cluster's Services. Charts and operators give one
 * installation several Services, such as a headless one or one for each replica. These count once.
 *
 * @param names accepts the names of the program's Services
 * @param ports accepts the port of its API, among a Service's {@code spec.ports}
 */
public record ServiceSearch(
    KubernetesClient client, Predicate<String> names, Predicate<JsonNode> ports) {
  private static final int SERVICES = 10_000;

  private record Candidate(ServiceAddress address, ApiObject service) {
    boolean isHeadless() {
      return service.text("/spec/clusterIP").equals("None")
          || service.name().matches(".*-(operated|headless)");
    }

    boolean isAliasOf(Candidate other) {
      return !equals(other)
          && (service.text("/spec/externalName") + ".").startsWith(other.address.host() + ".");
    }

    /** Its selector, without the label that picks one replica. */
    List<String> selector() {
      return ServicePods.selector(service).stream()
          .filter(label -> !label.startsWith("statefulset.kubernetes.io/pod-name="))
          .toList();
    }
  }

  /**
   * Returns one Service for each installation.
   *
   * @param namespace empty for all
   */
  public List<ServiceAddress> in(String namespace) {
    List<Candidate> all =
        new ObjectReads(client)
                .list(
                    ObjectReads.SERVICE,
                    new ObjectReads.Wanted(namespace, "", "", SERVICES),
                    item -> candidate(new ApiObject(item)))
                .stream()
                .flatMap(Optional::stream)
                .toList();
    Map<String, List<Candidate>> byNamespace =
        all.stream()
            .filter(one -> all.stream().noneMatch(one::isAliasOf))
            .sorted(
                Comparator.comparing(Candidate::isHeadless)
                    .thenComparingInt(one -> one.service().at("/spec/selector").size())
                    .thenComparing(one -> one.address().name()))
            .collect(
                Collectors.groupingBy(
                    one -> one.address().namespace(), TreeMap::new, Collectors.toList()));
    return byNamespace.values().stream()
        .flatMap(some -> distinct(some).stream())
        .map(Candidate::address)
        .toList();
  }

  private Optional<Candidate> candidate(ApiObject service) {
    if (!names.test(service.name())) {
      return Optional.empty();
    }
    return service.list("/spec/ports").stream()
        .filter(ports)
        .findFirst()
        .flatMap(port ->
            ServiceAddress.parse(
                service.namespace() + "/" + service.name() + ":" + port.path("port").asInt()))
        .map(address -> new Candidate(address, service));
  }

  /** Keeps each Service of a namespace that leads to a workload which no earlier one leads to. */
  private List<Candidate> distinct(List<Candidate> candidates) {
    if (candidates.size() == 1) {
      return candidates;
    }
    List<Candidate> kept = new ArrayList<>();
    Set<String> reached = new HashSet<>();
    for (Candidate one : candidates) {
      List<String> workloads = workloads(one);
      boolean addsWorkload = reached.addAll(workloads);
      if (addsWorkload
          || (workloads.isEmpty()
              && kept.stream().noneMatch(earlier -> seemsToRepeat(one, earlier)))) {
        kept.add(one);
      }
    }
    return kept;
  }

  /** A Service without known pods still counts, because its installation may only be restarting. */
  private static boolean seemsToRepeat(Candidate one, Candidate earlier) {
    return (one.isHeadless() && !earlier.isHeadless())
        || (!one.selector().isEmpty() && one.selector().equals(earlier.selector()));
  }

  /** Returns none if the identity may not list pods, so that the selectors decide. */
  private List<String> workloads(Candidate one) {
    try {
      return ServicePods.of(client, one.service()).stream()
          .map(pod -> pod.owner().isEmpty() ? pod.name() : pod.owner())
          .toList();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return List.of();
    }
  }
}
