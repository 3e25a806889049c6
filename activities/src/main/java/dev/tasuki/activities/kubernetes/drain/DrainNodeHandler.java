package dev.tasuki.activities.kubernetes.drain;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.node.Nodes;
import dev.tasuki.activities.kubernetes.object.Effects;
import dev.tasuki.activities.kubernetes.view.NodeFields;
import dev.tasuki.catalogue.kubernetes.node.DrainNode;
import dev.tasuki.catalogue.kubernetes.node.DrainNode.Input;
import dev.tasuki.catalogue.kubernetes.node.DrainNode.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.List;
import java.util.SortedMap;

public record DrainNodeHandler(KubernetesClients clients, InstantSource clock)
    implements PreparingHandler<Input, Output> {
  private static final int SHOWN_COMPLAINTS = 5;

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    Node node = new Nodes(clients).getToChange(attempt.call(), contract().name(), input.node());
    KubernetesClient client = clients.reading(attempt.call());
    PodsOfNode onNode = new PodsOfNode(client, input.node());
    List<Pod> pods = onNode.now();
    PodFilters.Sorted sorted = sort(client, input, pods);
    return Prepared.inSteps(
        facts(node, sorted),
        () -> new DrainEffects(new Budgets(client)).of(node, sorted),
        () -> {
          refuseUncordoned(input, node);
          Evictions evictions = new Evictions(() -> clients.changing(attempt.call()), input);
          Output output = new Drain(onNode, evictions, input, attempt, clock).run(sorted, pods);
          return new Outcome<>(output, output.changed());
        });
  }

  /** Not in a preview: the cordon may be a step under the same approval. */
  private static void refuseUncordoned(Input input, Node node) {
    if (!NodeFields.unschedulable(node)) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("drain.uncordoned", input.node()));
    }
  }

  private static SortedMap<String, Object> facts(Node node, PodFilters.Sorted sorted) {
    SortedMap<String, Object> facts = Nodes.identity(node);
    facts.put(DrainNode.LOST_FOR_GOOD, sorted.lostForGood().stream().sorted().toList());
    facts.put(DrainNode.LOCAL_DATA_LOST, sorted.localDataLost().stream().sorted().toList());
    return facts;
  }

  private PodFilters.Sorted sort(KubernetesClient client, Input input, List<Pod> pods) {
    PodFilters.Sorted sorted = new PodFilters(client, input, clock.instant()).sort(pods);
    if (!sorted.forbidden().isEmpty()) {
      Text why = Text.join("; ", Effects.first(SHOWN_COMPLAINTS, sorted.forbidden()));
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("drain.refused", input.node(), why));
    }
    return sorted;
  }
}
