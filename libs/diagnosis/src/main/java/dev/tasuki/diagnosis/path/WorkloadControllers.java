package dev.tasuki.diagnosis.path;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.ApiSelectors;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.CustomResource;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Ties workloads to the custom resources that own them, refer to them or have taken them over. */
public final class WorkloadControllers {
  private static final int GENERATIONS = 4;

  private final Cluster cluster;
  private final List<Workload> workloads;
  private final List<CustomResource> all;
  private final Map<String, CustomResource> byKey = new HashMap<>();
  private final Map<String, List<CustomResource>> byTarget = new HashMap<>();

  WorkloadControllers(Cluster cluster, List<Workload> workloads) {
    this.cluster = cluster;
    this.workloads = workloads;
    all = CustomResource.in(cluster);
    for (CustomResource one : all) {
      String namespace = one.resource().namespace() + "/";
      byKey.put(namespace + one.shortId(), one);
      for (String target : targets(one)) {
        byTarget.computeIfAbsent(namespace + target, _ -> new ArrayList<>()).add(one);
      }
    }
  }

  /** All custom resources of a namespace that were read. */
  public Stream<CustomResource> in(String namespace) {
    return all.stream().filter(one -> one.resource().namespace().equals(namespace));
  }

  /** The workloads that it names, or that its autoscaler does, or of which it runs a copy. */
  public List<String> targets(CustomResource controller) {
    String namespace = controller.resource().namespace();
    Stream<String> scaled =
        cluster
            .ownedBy(namespace, controller.shortId(), "HorizontalPodAutoscaler")
            .map(one ->
                one.text("/spec/scaleTargetRef/kind")
                    + "/"
                    + one.text("/spec/scaleTargetRef/name"));
    Stream<String> copied =
        cluster
            .ownedBy(namespace, controller.shortId(), "Deployment")
            .filter(one -> one.owner().startsWith("Canary/"))
            .map(one -> one.id().replaceFirst("-primary$", ""));
    return Stream.of(controller.targets().stream(), scaled, copied)
        .flatMap(some -> some)
        .distinct()
        .toList();
  }

  public List<CustomResource> referringTo(Workload workload) {
    return byTarget.getOrDefault(workload.resource().key(), List.of());
  }

  /** Its owner and that one's owners, as far as they were read. A Rollout begins with itself. */
  public List<CustomResource> owning(ApiObject object) {
    List<CustomResource> owners = new ArrayList<>();
    CustomResource next =
        byKey.get(object.inferred() ? object.key() : object.namespace() + "/" + object.owner());
    while (next != null && owners.size() < GENERATIONS) {
      owners.add(next);
      next = byKey.get(object.namespace() + "/" + next.resource().owner());
    }
    return owners;
  }

  public Stream<CustomResource> of(Workload workload) {
    return Stream.concat(referringTo(workload).stream(), owning(workload.resource()).stream())
        .distinct();
  }

  /** The workloads that run its pods in its place. */
  public List<Workload> successors(Workload original) {
    return workloads.stream()
        .filter(one ->
            one.namespace().equals(original.namespace())
                && !one.equals(original)
                && hasTakenOver(one, original))
        .toList();
  }

  /** Flagger's copy and a Rollout show even to a role that may not read custom resources. */
  private boolean hasTakenOver(Workload other, Workload original) {
    ApiObject object = other.resource();
    if (object.owner().startsWith("Canary/")) {
      return object.id().equals(original + "-primary");
    }
    JsonNode selector = original.resource().at("/spec/selector/matchLabels");
    if (object.inferred() && !selector.isEmpty() && ApiSelectors.has(selector, other.podLabels())) {
      return true;
    }
    return (original.desired() == 0 || object.inferred())
        && !other.isJob()
        && owning(object).stream().anyMatch(referringTo(original)::contains);
  }
}
