package dev.tasuki.activities.diagnosis;

import dev.tasuki.diagnosis.capacity.ClusterObjects;
import dev.tasuki.diagnosis.snapshot.ApiEvent;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Workload;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What the lists of a whole cluster show at a glance. It reads no pods and no logs, so that its
 * cost does not grow with them.
 *
 * @param namespaces the likeliest to be broken first
 * @param unread the kinds that could not be listed
 */
public record ClusterSurvey(
    List<String> nodesNotReady, List<NamespaceState> namespaces, List<String> unread) {
  private static final Duration FRESH = Duration.ofMinutes(15);

  public ClusterSurvey {
    nodesNotReady = List.copyOf(nodesNotReady);
    namespaces = List.copyOf(namespaces);
    unread = List.copyOf(unread);
  }

  /**
   * One namespace.
   *
   * @param lackingPods its workloads that have fewer pods available than they want
   * @param down how many of those have none
   * @param warnings the fresh Warning events of its objects; Kubernetes also keeps those of nodes
   *     in {@code default}
   */
  public record NamespaceState(
      String name, List<String> lackingPods, long down, long warnings, long workloads) {
    public NamespaceState {
      lackingPods = List.copyOf(lackingPods);
    }
  }

  /** Throws the client's exception if the namespaces cannot be listed. */
  public static ClusterSurvey of(KubernetesClient client, InstantSource clock) {
    ClusterLists lists = new ClusterLists(client);
    List<ApiObject> namespaces = lists.require("v1", "Namespace", "namespaces", "", "");
    lists.add("v1", "Node", "nodes", "", "");
    lists.add("apps/v1", "Deployment", "deployments", "", "");
    lists.add("apps/v1", "StatefulSet", "statefulsets", "", "");
    lists.add("apps/v1", "DaemonSet", "daemonsets", "", "");
    lists.add("v1", "Event", "events", "", "type=Warning");
    ClusterObjects all = lists.at(clock.instant());
    Map<String, List<ApiObject>> byNamespace =
        all.objects().stream().collect(Collectors.groupingBy(ApiObject::namespace));
    Comparator<NamespaceState> suspicion =
        Comparator.comparingLong(NamespaceState::down)
            .thenComparingInt(one -> one.lackingPods().size())
            .thenComparingLong(NamespaceState::warnings)
            .thenComparingLong(NamespaceState::workloads);
    return new ClusterSurvey(
        all.objects().stream()
            .filter(one -> one.is("Node") && one.condition("Ready", "True").isEmpty())
            .map(ApiObject::name)
            .toList(),
        namespaces.stream()
            .map(one ->
                state(one.name(), byNamespace.getOrDefault(one.name(), List.of()), clock.instant()))
            .sorted(suspicion.reversed())
            .toList(),
        all.unread());
  }

  private static NamespaceState state(String name, List<ApiObject> objects, Instant now) {
    List<Workload> workloads =
        objects.stream()
            .filter(one -> !one.is("Event"))
            .map(one -> new Workload(one, List.of()))
            .toList();
    List<Workload> lacking = workloads.stream().filter(Workload::lacksPods).toList();
    long warnings =
        objects.stream()
            .filter(one -> one.is("Event") && one.text("/involvedObject/namespace").equals(name))
            .map(ApiEvent::new)
            .filter(event -> event.isWarning() && event.at().plus(FRESH).isAfter(now))
            .count();
    return new NamespaceState(
        name,
        lacking.stream().map(Workload::toString).toList(),
        lacking.stream().filter(one -> one.available() == 0).count(),
        warnings,
        workloads.size());
  }
}
