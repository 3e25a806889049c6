package dev.tasuki.diagnosis.snapshot;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.tasuki.catalogue.kubernetes.QuarantinePods;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A view of a Pod. */
public record Pod(ApiObject resource) {
  public String name() {
    return resource.name();
  }

  /**
   * The kind and name of its workload, or else its own. A ReplicaSet's name is its owner's with a
   * hash.
   */
  public String workload() {
    String owner = resource.owner();
    boolean ofRollout = resource.labels().containsKey("rollouts-pod-template-hash");
    String label = ofRollout ? "rollouts-pod-template-hash" : "pod-template-hash";
    String hash = "-" + resource.labels().getOrDefault(label, "");
    if (owner.startsWith("ReplicaSet/") && owner.endsWith(hash)) {
      return (ofRollout ? "Rollout" : "Deployment")
          + owner.substring(owner.indexOf('/'), owner.length() - hash.length());
    }
    return owner.isEmpty() ? resource.id() : owner;
  }

  /** Empty while it has none. */
  public String node() {
    return resource.text("/spec/nodeName");
  }

  public Stream<String> claimNames() {
    return resource.at("/spec/volumes").findValuesAsText("claimName").stream();
  }

  public boolean ready() {
    return resource.condition("Ready", "True").isPresent();
  }

  /** When it last became Ready; the epoch if it is not. */
  public Instant readySince() {
    return resource
        .condition("Ready", "True")
        .map(one -> ApiFields.time(one.path("lastTransitionTime")))
        .orElse(Instant.EPOCH);
  }

  /** It has neither ended nor been deleted. */
  public boolean live() {
    return resource.deleted().isEmpty()
        && !Set.of("Succeeded", "Failed").contains(resource.text("/status/phase"));
  }

  /** It has ended for good, and not well. */
  public boolean failed() {
    return resource.text("/status/phase").equals("Failed");
  }

  /** When it ended. One that a kubelet rejected or stopped may have no container that did. */
  public Instant ended() {
    Instant last = ApiFields.latest(containers().stream().map(Container::ended));
    return last.isAfter(Instant.EPOCH)
        ? last
        : ApiFields.latest(Stream.of(resource.created(), resource.lastTransition()));
  }

  public boolean evicted() {
    return resource.text("/status/reason").equals("Evicted");
  }

  /** A kubelet is creating its containers, and none has run or failed yet. */
  public boolean starting() {
    return containers().stream().allMatch(Container::starting);
  }

  /** When it was evicted or its worst container last ended; the epoch if neither happened. */
  public Instant lastFailure() {
    Instant ended = worst().ended();
    return evicted() ? ApiFields.latest(Stream.of(resource.created(), ended)) : ended;
  }

  /** A responder has cut it off, so that it fails on purpose. */
  public boolean quarantined() {
    return resource.labels().containsKey(QuarantinePods.LABEL);
  }

  /**
   * It runs once, as a task of Tekton or Argo Workflows does, and is not Ready only because some of
   * its containers are done.
   */
  public boolean worksThroughSteps() {
    boolean once = Set.of("Never", "OnFailure").contains(resource.text("/spec/restartPolicy"));
    return once
        && containers().stream().anyMatch(one -> !one.init() && one.completed())
        && containers().stream().allMatch(one -> one.completed() || one.ready());
  }

  /**
   * What the scheduler reserves: what the whole pod requests, or else its running containers with
   * sidecars, or a larger init container.
   */
  public double requested(String kind) {
    double running = 0;
    double starting = 0;
    for (Container container : containers()) {
      double request =
          ApiFields.quantity(container.spec().at("/resources/requests").path(kind).asText());
      if (container.init() && !container.sidecar()) {
        starting = Math.max(starting, running + request);
      } else {
        running += request;
      }
    }
    double ofPod = ApiFields.quantity(resource.at("/spec/resources/requests").path(kind).asText());
    return Math.max(ofPod, Math.max(running, starting))
        + ApiFields.quantity(resource.at("/spec/overhead").path(kind).asText());
  }

  /** In the order in which they start. */
  public List<Container> containers() {
    return Stream.concat(
            containers("initContainers", "initContainerStatuses", true),
            containers("containers", "containerStatuses", false))
        .toList();
  }

  private Stream<Container> containers(String specs, String statuses, boolean init) {
    return resource.list("/spec/" + specs).stream()
        .map(spec ->
            new Container(
                spec,
                resource.list("/status/" + statuses).stream()
                    .filter(status -> status.path("name").equals(spec.path("name")))
                    .findFirst()
                    .orElse(MissingNode.getInstance()),
                init));
  }

  /** The container that says most about what is wrong; of equals, the one that starts first. */
  public Container worst() {
    if (failed()) {
      // The steps after the one that failed are skipped or killed, and end with an error too.
      Optional<Container> first =
          containers().stream()
              .filter(one ->
                  !one.sidecar() && one.status().at("/state/terminated/exitCode").asInt() != 0)
              .min(
                  Comparator.comparing((Container one) -> !one.outOfMemory())
                      .thenComparing(Container::ended));
      if (first.isPresent()) {
        return first.get();
      }
    }
    return containers().stream()
        .max(Comparator.comparingInt(Container::severity).thenComparing(Container::ended))
        .orElseGet(
            () -> new Container(MissingNode.getInstance(), MissingNode.getInstance(), false));
  }

  /** Orders pods by how much they say about a failure. */
  public static Comparator<Pod> bySeverity() {
    return Comparator.comparingInt((Pod pod) -> pod.worst().severity())
        .thenComparing(pod -> pod.resource().created());
  }

  public Read.LogEnd log(Container container, boolean previous) {
    return new Read.LogEnd(
        resource.namespace(), name(), container.name(), previous, previous || !container.ready());
  }

  @Override
  public String toString() {
    return name();
  }
}
