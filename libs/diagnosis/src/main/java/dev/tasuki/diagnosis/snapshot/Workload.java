package dev.tasuki.diagnosis.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Deployment, StatefulSet, DaemonSet or Job with its pods; another owner of ReplicaSets, such as
 * an Argo Rollout; or a ReplicaSet or pod of none.
 */
public record Workload(ApiObject resource, List<Pod> pods) {
  public static final String INTENDED = "tasuki.dev/intended";

  public Workload {
    pods = List.copyOf(pods);
  }

  /** All that a snapshot has. */
  public static List<Workload> in(Cluster cluster) {
    List<Workload> all = new ArrayList<>();
    Stream.of("Deployment", "StatefulSet", "DaemonSet", "Job")
        .flatMap(cluster::all)
        .forEach(one -> all.add(of(cluster, one)));
    ReplicaSetOwners.in(cluster).forEach(owner -> all.add(of(cluster, owner)));
    cluster
        .all("ReplicaSet")
        .filter(set ->
            set.number("/spec/replicas") > 0
                && !ReplicaSetOwners.hasUnknownOwner(set)
                && cluster.find(set.namespace(), set.owner()).isEmpty())
        .forEach(set -> all.add(of(cluster, set)));
    Set<Pod> owned = all.stream().flatMap(one -> one.pods().stream()).collect(Collectors.toSet());
    cluster
        .all("Pod")
        .map(Pod::new)
        .filter(pod -> !owned.contains(pod) && !pod.quarantined())
        .forEach(pod -> all.add(new Workload(pod.resource(), List.of(pod))));
    return all;
  }

  private static Workload of(Cluster cluster, ApiObject owner) {
    return new Workload(
        owner,
        Stream.concat(Stream.of(owner), cluster.ownedBy(owner, "ReplicaSet"))
            .flatMap(one -> cluster.ownedBy(one, "Pod"))
            .map(Pod::new)
            .toList());
  }

  public String namespace() {
    return resource.namespace();
  }

  public boolean isJob() {
    return resource.is("Job");
  }

  /** It is a Job or a single pod, which no rollout or restart replaces. */
  public boolean runsOnce() {
    return isJob() || resource.is("Pod");
  }

  /** Metadata and spec of its pods. */
  public JsonNode template() {
    return resource.is("Pod") ? resource.json() : resource.at("/spec/template");
  }

  public Map<String, String> podLabels() {
    return ApiFields.map(template().at("/metadata/labels"));
  }

  /** The containers of its template, init containers first. */
  public List<JsonNode> containers() {
    return Stream.of("/spec/initContainers", "/spec/containers")
        .flatMap(field -> ApiFields.list(template().at(field)).stream())
        .toList();
  }

  /** The images of its containers, without their versions. */
  public List<String> programs() {
    return containers().stream()
        .map(one -> one.path("image").asText().replaceFirst("[:@][^/]*$", ""))
        .toList();
  }

  /** Whether the containers of both have the same values in these fields. */
  public boolean agreesWith(Workload other, String... fields) {
    return Stream.of(fields).allMatch(field -> values(field).equals(other.values(field)));
  }

  private List<JsonNode> values(String field) {
    return containers().stream().map(one -> one.path(field)).toList();
  }

  public List<Pod> live() {
    return pods.stream().filter(Pod::live).toList();
  }

  public List<Pod> ready() {
    return pods.stream().filter(pod -> pod.live() && pod.ready()).toList();
  }

  public Stream<Container> liveContainers() {
    return live().stream().flatMap(pod -> pod.containers().stream());
  }

  /** When a container of a live pod last started; the epoch if none did. */
  public Instant lastStart() {
    return ApiFields.latest(liveContainers().map(Container::started));
  }

  public boolean isScaledToZero() {
    return resource.at("/spec/replicas").asLong(1) == 0;
  }

  public long desired() {
    return switch (resource.kind()) {
      case "Job" -> 0;
      case "Pod" -> isAnEndedTask() ? 0 : 1;
      case "DaemonSet" -> resource.number("/status/desiredNumberScheduled");
      default -> resource.at("/spec/replicas").asLong(1);
    };
  }

  /** Nobody expects a step of a workflow to serve requests after it has failed. */
  private boolean isAnEndedTask() {
    String phase = resource.text("/status/phase");
    return phase.equals("Succeeded")
        || (phase.equals("Failed")
            && !resource.owner().isEmpty()
            && resource.text("/spec/restartPolicy").equals("Never"));
  }

  public long available() {
    return switch (resource.kind()) {
      case "Job" -> 0;
      case "Pod" -> live().stream().filter(pod -> pod.ready() || pod.worksThroughSteps()).count();
      case "DaemonSet" -> resource.number("/status/numberAvailable");
      default -> resource.number("/status/availableReplicas");
    };
  }

  public boolean lacksPods() {
    return available() < desired();
  }

  /** Whether a pod of this name, which may be gone, is or was one of its own. */
  public boolean named(String pod) {
    PodNames names =
        resource.text("/spec/completionMode").equals("Indexed")
            ? PodNames.numbered(resource.name())
            : PodNames.of(resource.id());
    return pods.stream().anyMatch(one -> one.name().equals(pod)) || names.include(pod);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Workload workload && resource.equals(workload.resource);
  }

  @Override
  public int hashCode() {
    return resource.hashCode();
  }

  @Override
  public String toString() {
    return resource.id();
  }

  /**
   * Whether a team has marked a state of it as intended, such as {@code idle} or {@code pinned}.
   */
  public boolean intends(String state) {
    return resource.intends(state);
  }
}
