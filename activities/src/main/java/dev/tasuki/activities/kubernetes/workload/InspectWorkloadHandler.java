package dev.tasuki.activities.kubernetes.workload;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.read.Listing;
import dev.tasuki.activities.kubernetes.view.FlatFields;
import dev.tasuki.activities.kubernetes.view.ManagingTools;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.object.LabelSelectors;
import dev.tasuki.catalogue.kubernetes.workload.InspectWorkload.Blocking;
import dev.tasuki.catalogue.kubernetes.workload.InspectWorkload.Input;
import dev.tasuki.catalogue.kubernetes.workload.InspectWorkload.Output;
import dev.tasuki.diagnosis.change.Revision;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads a workload with its pods, revisions and disruption budgets. */
public record InspectWorkloadHandler(KubernetesClients clients, InstantSource clock)
    implements ReadingHandler<Input, Output> {
  private static final int MOST = 2_000;

  @Override
  public Output read(Input input, Attempt attempt) {
    KubernetesClient client = clients.reading(attempt.call());
    GenericKubernetesResource workload =
        new WorkloadSearch(clients, attempt).find(input.namespace(), input.of());
    String namespace = workload.getMetadata().getNamespace();
    String name = workload.getMetadata().getName();
    WorkloadPods found = WorkloadPods.of(client, workload);
    boolean single = found.single();
    Revision present = found.present();
    var pods = found.all().stream().map(PodSymptoms::view).toList();
    List<Pod> live = found.live();
    List<Pod> ready = live.stream().filter(PodFields::ready).toList();
    List<Pod> failing = live.stream().filter(pod -> !PodFields.ready(pod)).toList();
    Predicate<Pod> older = pod -> !single && !WorkloadPods.isOf(pod, present);
    RolloutProgress progress = found.progress();
    return new Output(
        namespace,
        workload.getKind() + "/" + name,
        Workloads.selector(workload),
        found.observed(),
        progress.done(),
        !single
            && !Tree.yes(workload, "spec", "paused")
            && !Tree.text(workload, "spec", "updateStrategy", "type").equals("OnDelete"),
        progress.desired(),
        progress.available(),
        Math.clamp(progress.desired() - Workloads.unavailable(workload), 0, progress.available()),
        needed(client, workload),
        failing.size(),
        ready.stream().filter(older).count(),
        failing.stream().filter(older).count(),
        pods.stream().filter(pod -> pod.evicted()).count(),
        onlyNode(failing, ready),
        PodSymptoms.lastRestart(pods),
        failing.stream()
            .filter(older.and(_ -> workload.getKind().equals("StatefulSet")))
            .limit(20)
            .map(pod -> new Blocking(pod.getMetadata().getName(), pod.getMetadata().getUid()))
            .toList(),
        PodSymptoms.worst(pods),
        Releases.of(new WorkingRevisions(client, found, clock.instant()), input.toRevision()),
        ManagingTools.of(workload));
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
        .filter(budget ->
            LabelSelectors.fits(Json.mapper().valueToTree(budget.getSpec().getSelector()), labels))
        .mapToLong(budget -> FlatFields.number(budget.getStatus().getDesiredHealthy()))
        .map(healthy -> Math.max(1, healthy)) // A budget for drains does not ask for an outage.
        .max()
        .orElse(Math.max(1, wanted * 3 / 4));
  }
}
