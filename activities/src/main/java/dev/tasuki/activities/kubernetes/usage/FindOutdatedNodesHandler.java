package dev.tasuki.activities.kubernetes.usage;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ProtectedObjects;
import dev.tasuki.catalogue.kubernetes.usage.FindOutdatedNodes.Claim;
import dev.tasuki.catalogue.kubernetes.usage.FindOutdatedNodes.Input;
import dev.tasuki.catalogue.kubernetes.usage.FindOutdatedNodes.OnFargate;
import dev.tasuki.catalogue.kubernetes.usage.FindOutdatedNodes.Output;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads NodeClaims and pods only if there is an old node that they explain. */
public record FindOutdatedNodesHandler(KubernetesClients clients)
    implements ReadingHandler<Input, Output> {
  private static final Pattern MINOR = Pattern.compile("1\\.(\\d{1,4})");

  @Override
  public Output read(Input input, Attempt attempt) {
    ClusterInventory inventory = new ClusterInventory(clients.reading(attempt.call()));
    Set<String> ofKarpenter = new TreeSet<>();
    Set<String> ofFargate = new TreeSet<>();
    for (ApiObject node : inventory.all("Node", "")) {
      String type = node.labels().getOrDefault("eks.amazonaws.com/compute-type", "");
      boolean old = minor(node.text("/status/nodeInfo/kubeletVersion")) < minor(input.version());
      if (old && type.equals("fargate")) {
        ofFargate.add(node.name());
      } else if (old
          && !type.equals("auto")
          && node.labels().containsKey("karpenter.sh/nodepool")) {
        ofKarpenter.add(node.name());
      }
    }
    List<Claim> drifted = drifted(inventory, ofKarpenter);
    drifted.forEach(claim -> ofKarpenter.remove(claim.node()));
    Set<OnFargate> restartable = new LinkedHashSet<>();
    Set<String> others = new TreeSet<>();
    for (Pod pod : podsOn(inventory, ofFargate)) {
      String namespace = pod.resource().namespace();
      if (ClusterInventory.rolls(pod.workload())
          && ProtectedObjects.allowsWorkload(
              clients, attempt.call(), namespace, pod.resource().labels())) {
        restartable.add(new OnFargate(namespace, pod.workload()));
      } else {
        others.add(namespace + "/" + pod.workload());
      }
    }
    return new Output(
        drifted, List.copyOf(ofKarpenter), List.copyOf(restartable), List.copyOf(others));
  }

  private static List<Claim> drifted(ClusterInventory inventory, Set<String> nodes) {
    if (nodes.isEmpty()) {
      return List.of();
    }
    return inventory.custom("karpenter.sh", "NodeClaim", "").stream()
        .filter(claim -> claim.condition("Drifted", "True").isPresent())
        .map(claim ->
            new Claim(claim.name(), claim.text("/metadata/uid"), claim.text("/status/nodeName")))
        .filter(claim -> nodes.contains(claim.node()))
        .toList();
  }

  private static List<Pod> podsOn(ClusterInventory inventory, Set<String> nodes) {
    return nodes.isEmpty()
        ? List.of()
        : inventory.pods("").stream().filter(pod -> nodes.contains(pod.node())).toList();
  }

  /** A node that has not reported its version yet is not old. */
  private static int minor(String version) {
    Matcher found = MINOR.matcher(version);
    return found.find() ? Integer.parseInt(found.group(1)) : Integer.MAX_VALUE;
  }
}
