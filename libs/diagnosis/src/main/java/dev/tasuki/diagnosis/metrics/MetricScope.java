package dev.tasuki.diagnosis.metrics;

import dev.tasuki.diagnosis.snapshot.PodNames;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The objects of one namespace whose series are wanted.
 *
 * @param objects kind and name of workloads, Services and claims
 * @param nodes the address of each, by its name
 * @param pods if there are any, only their latency and the busiest pods of the nodes are wanted
 * @param addresses kind and name of the workload or Service behind each IP address
 */
public record MetricScope(
    String namespace,
    List<String> objects,
    SortedMap<String, String> nodes,
    List<String> pods,
    Map<String, String> addresses) {
  private static final Pattern NAME = Pattern.compile("[-A-Za-z0-9.]+");

  public MetricScope(
      String namespace, List<String> objects, SortedMap<String, String> nodes, List<String> pods) {
    this(namespace, objects, nodes, pods, Map.of());
  }

  public MetricScope {
    objects = List.copyOf(objects);
    nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    pods = List.copyOf(pods);
    addresses = Map.copyOf(addresses);
  }

  public boolean isOfSinglePods() {
    return !pods.isEmpty();
  }

  /**
   * Kind and name of the objects that a row can have series for, by the name that its label has.
   */
  public SortedMap<String, String> objectsOf(MetricRow row) {
    SortedMap<String, String> byName = new TreeMap<>();
    if (row.signal().subject() == Signal.Subject.NODE) {
      nodes.forEach((name, address) -> {
        byName.put(address, "Node/" + name);
        byName.put(name, "Node/" + name);
      });
    }
    for (String object : objects) {
      String[] parts = object.split("/", 2);
      if (fits(row, parts[0])) {
        byName.putIfAbsent(parts[1], object);
      }
    }
    // A name goes into a query.
    byName.keySet().removeIf(name -> !NAME.matcher(name).matches());
    return byName;
  }

  private static boolean fits(MetricRow row, String kind) {
    boolean byService = row.labels().workload().isEmpty() && row.labels().pod().isEmpty();
    return switch (row.signal().subject()) {
      case NODE, QUEUE -> false;
      case CLAIM -> kind.equals("PersistentVolumeClaim");
      case WORKLOAD, CONTAINER, CALLER ->
          !kind.equals("PersistentVolumeClaim") && kind.equals("Service") == byService;
    };
  }

  /** Kind and name of the workload whose pods are named like this one. */
  public Optional<String> workloadOf(String pod) {
    return objects.stream()
        .filter(object ->
            !object.startsWith("Service/") && !object.startsWith("PersistentVolumeClaim/"))
        .filter(object -> PodNames.of(object).include(pod))
        .max(Comparator.comparingInt(object -> object.length() - object.indexOf('/')));
  }
}
