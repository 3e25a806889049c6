package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.read.Listing;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.LabelSelectors;
import dev.tasuki.activities.kubernetes.view.ManagingTools;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.activities.kubernetes.workload.Revisions.Revision;
import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.ReadingHandler;
import dev.tasuki.catalogue.kubernetes.workload.InspectWorkload.Blocking;
import dev.tasuki.catalogue.kubernetes.workload.InspectWorkload.Input;
import dev.tasuki.catalogue.kubernetes.workload.InspectWorkload.Output;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads a workload with its pods, revisions and disruption budgets. */
public record InspectWorkloadHandler(KubernetesClients clients)
    implements ReadingHandler<Input, Output> {
  private static final int MOST = 2_000;
  private static final Revision NO_REVISION = new Revision("", Instant.EPOCH, 0, new TreeMap<>());

  @Override
  public Output read(Input input, Attempt attempt) {
    KubernetesClient client = clients.reading(attempt.call());
    GenericKubernetesResource workload =
        new WorkloadSearch(clients, attempt).find(input.namespace(), input.of());
    String namespace = workload.getMetadata().getNamespace();
    String name = workload.getMetadata().getName();
    boolean single = workload.getKind().equals("Pod");
    String selector = Workloads.selector(workload);
    List<Revision> revisions = single ? List.of() : new Revisions(client).of(workload);
    Revision present =
        revisions.stream().max(Comparator.comparingLong(Revision::number)).orElse(NO_REVISION);
    List<Pod> pods =
        Listing.all(
                client.pods().inNamespace(namespace),
                single ? "metadata.name=" + name : "",
                selector,
                MOST)
            .stream()
            .filter(pod -> single || belongs(pod, workload, revisions))
            .toList();
    List<Pod> live =
        pods.stream()
            .filter(pod -> !PodFields.terminating(pod) && !PodFields.finished(pod))
            .toList();
    List<Pod> ready = live.stream().filter(PodFields::ready).toList();
    List<Pod> failing = live.stream().filter(pod -> !PodFields.ready(pod)).toList();
    Predicate<Pod> older = pod -> !single && !isOf(pod, present);
    RolloutProgress progress =
        single
            ? new RolloutProgress(failing.isEmpty(), false, "", 1, 1, ready.size())
            : RolloutProgress.of(workload);
    return new Output(
        namespace,
        workload.getKind() + "/" + name,
        selector,
        single
            || Tree.number(workload, "status", "observedGeneration")
                >= workload.getMetadata().getGeneration(),
        progress.done(),
        !single
            && !Tree.yes(workload, "spec", "paused")
            && !Tree.text(workload, "spec", "updateStrategy", "type").equals("OnDelete"),
        progress.desired(),
        progress.available(),
        Math.clamp(progress.desired() - unavailable(workload), 0, progress.available()),
        needed(client, workload),
        failing.size(),
        ready.stream().filter(older).count(),
        failing.stream().filter(older).count(),
        pods.stream().filter(PodSymptoms::evicted).count(),
        onlyNode(failing, ready),
        PodSymptoms.lastRestart(live),
        failing.stream()
            .filter(older.and(_ -> workload.getKind().equals("StatefulSet")))
            .limit(20)
            .map(pod -> new Blocking(pod.getMetadata().getName(), pod.getMetadata().getUid()))
            .toList(),
        PodSymptoms.worst(pods),
        Releases.of(present, revisions, input.toRevision()),
        ManagingTools.of(workload));
  }

  /** A selector can also fit the pods of a Job or of a canary. */
  private static boolean belongs(Pod pod, HasMetadata workload, List<Revision> revisions) {
    String owner = Metadata.ownerOf(pod.getMetadata());
    return Metadata.ownedBy(pod, workload.getMetadata().getUid())
        || revisions.stream().anyMatch(one -> owner.equals("ReplicaSet/" + one.name()));
  }

  private static boolean isOf(Pod pod, Revision revision) {
    return Stream.of("pod-template-hash", "controller-revision-hash")
        .map(key -> Tree.text(pod.getMetadata().getLabels(), key))
        .anyMatch(hash -> !hash.isEmpty() && revision.name().endsWith(hash));
  }

  private static String onlyNode(List<Pod> failing, List<Pod> ready) {
    List<String> nodes = nodes(failing);
    return failing.size() > 1
            && nodes.size() == 1
            && !ready.isEmpty()
            && !nodes(ready).containsAll(nodes)
        ? nodes.getFirst()
        : "";
  }

  private static List<String> nodes(List<Pod> pods) {
    return pods.stream()
        .map(pod -> FlatFields.text(pod.getSpec().getNodeName(), FlatFields.NAME))
        .distinct()
        .toList();
  }

  /** How many pods a rollout may stop at once. A Deployment rounds down, the others up. */
  private static long unavailable(GenericKubernetesResource workload) {
    boolean deployment = workload.getKind().equals("Deployment");
    Object strategy = Tree.map(workload, "spec", deployment ? "strategy" : "updateStrategy");
    if (Tree.text(strategy, "type").equals("Recreate")) {
      return Workloads.wanted(workload);
    }
    String most = Tree.text(strategy, "rollingUpdate", "maxUnavailable");
    if (!most.endsWith("%")) {
      return most.isEmpty() ? 1 : Long.parseLong(most);
    }
    long hundredths = Workloads.wanted(workload) * Long.parseLong(most.replace("%", ""));
    return deployment ? hundredths / 100 : Math.ceilDiv(hundredths, 100);
  }

  private static long needed(KubernetesClient client, GenericKubernetesResource workload) {
    Map<String, String> labels = new TreeMap<>();
    Tree.map(Workloads.template(workload), "metadata", "labels")
        .forEach((key, value) -> labels.put(key, value.toString()));
    long wanted = Workloads.wanted(workload);
    return Listing.all(
            client
                .policy()
                .v1()
                .podDisruptionBudget()
                .inNamespace(workload.getMetadata().getNamespace()),
            "",
            "",
            MOST)
        .stream()
        .filter(budget -> budget.getStatus() != null && budget.getSpec().getSelector() != null)
        .filter(budget -> LabelSelectors.fits(budget.getSpec().getSelector(), labels))
        .mapToLong(budget -> FlatFields.number(budget.getStatus().getDesiredHealthy()))
        .max()
        .orElse(Math.max(1, wanted * 3 / 4));
  }
}
