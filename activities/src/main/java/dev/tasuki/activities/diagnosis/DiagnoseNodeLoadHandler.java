package dev.tasuki.activities.diagnosis;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseNodeLoad;
import dev.tasuki.diagnosis.capacity.NodeLoadRules;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.InstantSource;
import java.util.stream.Stream;

/** Reads a node, its pods and their metrics, and applies {@link NodeLoadRules}. */
public record DiagnoseNodeLoadHandler(KubernetesClients clients, InstantSource clock)
    implements ReadingHandler<DiagnoseNodeLoad.Input, DiagnoseNodeLoad.Output> {
  private static final String METRICS = "metrics.k8s.io/v1beta1";

  @Override
  public DiagnoseNodeLoad.Output read(DiagnoseNodeLoad.Input input, Attempt attempt) {
    ClusterLists lists = new ClusterLists(clients.reading(attempt.call()));
    ApiObject node =
        lists.require("v1", "Node", "nodes", "", "").stream()
            .filter(one -> names(one).anyMatch(input.node()::equals))
            .findFirst()
            .orElseThrow(() ->
                new RunbookException(
                    RunbookError.TARGET_NOT_FOUND, Text.of("capacity.no-node", input.node())));
    lists.require("v1", "Pod", "pods", "", "spec.nodeName=" + node.name()).stream()
        .map(ApiObject::namespace)
        .distinct()
        .forEach(namespace -> lists.add(METRICS, "PodMetrics", "pods", namespace, ""));
    lists.add(METRICS, "NodeMetrics", "nodes", "", "");
    lists.add("v1", "Event", "events", "", "type=Warning,involvedObject.name=" + node.name());
    return new NodeLoadRules(lists.at(clock.instant()), node, input).judge();
  }

  private static Stream<String> names(ApiObject node) {
    return Stream.concat(
        Stream.of(node.name(), node.text("/spec/providerID").replaceFirst(".*/", "")),
        node.list("/status/addresses").stream().map(one -> one.path("address").asText()));
  }
}
