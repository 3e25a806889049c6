package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.kubernetes.read.Listing;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.diagnosis.change.Revision;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * A workload with its revisions and its pods, read in this order. A pod without a workload is its
 * own, and has no revisions.
 *
 * @param all also those that have ended or are terminating
 */
public record WorkloadPods(
    GenericKubernetesResource workload, List<Revision> revisions, List<Pod> all) {
  private static final int MOST = 2_000;
  private static final Revision NO_REVISION =
      Revision.of(new ApiObject(Json.mapper().createObjectNode()), List.of());

  public static WorkloadPods of(KubernetesClient client, GenericKubernetesResource workload) {
    var pods = client.pods().inNamespace(workload.getMetadata().getNamespace());
    if (workload.getKind().equals("Pod")) {
      String named = "metadata.name=" + workload.getMetadata().getName();
      return new WorkloadPods(workload, List.of(), Listing.all(pods, named, "", MOST));
    }
    List<Revision> revisions = new Revisions(client).of(workload);
    return new WorkloadPods(
        workload,
        revisions,
        Listing.all(pods, "", Workloads.selector(workload), MOST).stream()
            .filter(pod -> belongs(pod, workload, revisions))
            .toList());
  }

  /** A selector can also fit the pods of a Job or of a canary. */
  private static boolean belongs(
      Pod pod, GenericKubernetesResource workload, List<Revision> revisions) {
    String owner = Metadata.ownerOf(pod.getMetadata());
    return Metadata.ownedBy(pod, workload.getMetadata().getUid())
        || revisions.stream().anyMatch(one -> owner.equals("ReplicaSet/" + one.name()));
  }

  static boolean isOf(Pod pod, Revision revision) {
    return !revision.name().isEmpty()
        && revision.owns(Metadata.ownerOf(pod.getMetadata()), pod.getMetadata().getLabels());
  }

  boolean single() {
    return workload.getKind().equals("Pod");
  }

  /** Whether its controller has seen its last change. */
  boolean observed() {
    return single()
        || Tree.number(workload, "status", "observedGeneration")
            >= workload.getMetadata().getGeneration();
  }

  Revision present() {
    return revisions.stream().max(Comparator.comparingLong(Revision::number)).orElse(NO_REVISION);
  }

  /** Those of its present template; none until its controller has seen that template. */
  public List<Pod> current() {
    Revision present = present();
    return all.stream()
        .filter(pod -> observed() && !PodFields.terminating(pod))
        .filter(pod -> single() || isOf(pod, present))
        .toList();
  }

  /** Those that have not ended and are not terminating. */
  List<Pod> live() {
    return all.stream()
        .filter(pod -> !PodFields.terminating(pod) && !PodFields.finished(pod))
        .toList();
  }

  List<Pod> serving(Instant now) {
    return live().stream().filter(pod -> PodHealth.serves(pod, now)).toList();
  }

  RolloutProgress progress() {
    if (!single()) {
      return RolloutProgress.of(workload);
    }
    long ready = live().stream().filter(PodFields::ready).count();
    return new RolloutProgress(ready == live().size(), false, "", 1, 1, ready);
  }
}
