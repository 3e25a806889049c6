package dev.tasuki.activities.diagnosis;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.catalogue.kubernetes.diagnosis.DiagnoseCapacity;
import dev.tasuki.diagnosis.capacity.CapacityRules;
import java.time.InstantSource;

/** Reads nodes, pods and what the autoscalers report, and applies {@link CapacityRules}. */
public record DiagnoseCapacityHandler(KubernetesClients clients, InstantSource clock)
    implements ReadingHandler<DiagnoseCapacity.Input, DiagnoseCapacity.Output> {
  @Override
  public DiagnoseCapacity.Output read(DiagnoseCapacity.Input input, Attempt attempt) {
    ClusterLists lists = new ClusterLists(clients.reading(attempt.call()));
    lists.require("v1", "Node", "nodes", "", "");
    lists.require("v1", "Pod", "pods", "", "status.phase!=Succeeded,status.phase!=Failed");
    lists.add("v1", "ResourceQuota", "resourcequotas", "", "");
    lists.add("v1", "Event", "events", "", "type=Warning");
    lists.add("v1", "ConfigMap", "configmaps", "", "metadata.name=cluster-autoscaler-status");
    lists.add("karpenter.sh/v1", "NodePool", "nodepools", "", "");
    lists.add("karpenter.sh/v1", "NodeClaim", "nodeclaims", "", "");
    return new CapacityRules(lists.at(clock.instant()), input).judge();
  }
}
