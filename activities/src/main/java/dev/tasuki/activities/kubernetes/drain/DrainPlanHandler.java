package dev.tasuki.activities.kubernetes.drain;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.node.Nodes;
import dev.tasuki.activities.kubernetes.view.PodFields;
import dev.tasuki.catalogue.kubernetes.node.DrainNode;
import dev.tasuki.catalogue.kubernetes.node.DrainPlan;
import dev.tasuki.catalogue.kubernetes.node.DrainPlan.Input;
import dev.tasuki.catalogue.kubernetes.node.DrainPlan.Output;
import dev.tasuki.values.altered.AlterationLog;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Sorts the pods of a node as a drain would. */
public record DrainPlanHandler(KubernetesClients clients, InstantSource clock)
    implements ReadingHandler<Input, Output> {
  private static final int SHOWN = 250;

  @Override
  public Output read(Input input, Attempt attempt) {
    Node node = new Nodes(clients).get(attempt.call(), input.node());
    KubernetesClient client = clients.reading(attempt.call());
    PodFilters.Sorted sorted =
        new PodFilters(client, everything(node.getMetadata().getName()), clock.instant())
            .sort(new PodsOfNode(client, input.node()).now());
    List<Pod> evict = sorted.evict();
    List<DrainPlan.Obstacle> obstacles =
        evict.isEmpty() ? List.of() : new DrainObstacles(new Budgets(client).now()).of(sorted);
    return new Output(
        evict.stream().map(PodFields::nameOf).collect(AlterationLog.atMost(SHOWN)),
        sorted.leave().stream().collect(AlterationLog.atMost(SHOWN)),
        obstacles.stream().collect(AlterationLog.atMost(SHOWN)),
        evict.size(),
        !sorted.lostForGood().isEmpty(),
        !sorted.localDataLost().isEmpty(),
        evict.stream().mapToDouble(pod -> requested(pod, "cpu")).sum(),
        Math.round(evict.stream().mapToDouble(pod -> requested(pod, "memory")).sum()));
  }

  /** The input of a drain that no pod blocks, so that every pod is classified. */
  private static DrainNode.Input everything(String node) {
    return new DrainNode.Input(
        node, Optional.empty(), true, true, Duration.ofMinutes(20), Optional.empty());
  }

  private static double requested(Pod pod, String resource) {
    return PodFields.finished(pod) ? 0 : PodFields.requested(pod.getSpec(), resource);
  }
}
