package dev.tasuki.activities.hosting;

import dev.tasuki.activities.kubernetes.access.Identity;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.activities.kubernetes.view.NodeFields;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks for this installation's pods in a cluster, as far as the read identity's rights go. */
record HostingSearch(ThisMachine machine, KubernetesClients clients) {
  private static final Logger LOG = LoggerFactory.getLogger(HostingSearch.class);
  private static final String NAME = "app.kubernetes.io/name";
  private static final String INSTANCE = "app.kubernetes.io/instance";

  /** Whether the worker reaches the cluster as its own pod, which proves that it runs there. */
  boolean isReachedFromWithin(ClusterSettings cluster) {
    return machine.isInPod()
        && cluster.access().login() instanceof ClusterAccess.Login.InCluster
        && cluster.access().endpoint().isEmpty();
  }

  /** Empty unless this process's own pod is found. A namesake with another UID does not count. */
  List<OwnPod> podsIn(String cluster, OwnPod own) {
    KubernetesClient client = clients.of(cluster, Identity.READ);
    Optional<Pod> found =
        ifAllowed(() -> client.pods().inNamespace(own.namespace()).withName(own.name()).get())
            .filter(pod -> machine.podUid().equals(pod.getMetadata().getUid()));
    if (found.isEmpty()) {
      return List.of();
    }
    Map<String, Host> hosts = new HashMap<>();
    return installation(client, found.get()).stream()
        .filter(pod -> !nodeOf(pod).isEmpty() && !hasEnded(pod))
        .map(pod ->
            new OwnPod(
                own.namespace(),
                pod.getMetadata().getName(),
                workloadOf(pod),
                label(pod, INSTANCE),
                hosts.computeIfAbsent(nodeOf(pod), node -> host(client, node))))
        .toList();
  }

  private static List<Pod> installation(KubernetesClient client, Pod own) {
    if (label(own, NAME).isEmpty() || label(own, INSTANCE).isEmpty()) {
      return List.of(own);
    }
    return ifAllowed(() ->
            client
                .pods()
                .inNamespace(own.getMetadata().getNamespace())
                .withLabels(Map.of(NAME, label(own, NAME), INSTANCE, label(own, INSTANCE)))
                .list()
                .getItems())
        .orElse(List.of(own));
  }

  private static Host host(KubernetesClient client, String name) {
    return ifAllowed(() -> client.nodes().withName(name).get())
        .map(HostingSearch::host)
        .orElse(new Host(name, "", "", "", Set.of(name)));
  }

  private static Host host(Node node) {
    String name = node.getMetadata().getName();
    Set<String> names = new HashSet<>(Set.of(name));
    if (node.getStatus() != null) {
      node.getStatus().getAddresses().forEach(address -> names.add(address.getAddress()));
    }
    return new Host(
        name,
        NodeFields.instanceId(node),
        label(node, "eks.amazonaws.com/nodegroup"),
        label(node, "topology.k8s.aws/zone-id"),
        names);
  }

  /** A Deployment names its ReplicaSets after itself and the hash of their template. */
  private static String workloadOf(Pod pod) {
    String owner = Metadata.ownerOf(pod.getMetadata());
    String hash = "-" + label(pod, "pod-template-hash");
    return owner.startsWith("ReplicaSet/") && owner.endsWith(hash)
        ? "Deployment" + owner.substring(owner.indexOf('/'), owner.length() - hash.length())
        : owner;
  }

  private static String nodeOf(Pod pod) {
    return pod.getSpec() == null ? "" : Objects.toString(pod.getSpec().getNodeName(), "");
  }

  private static boolean hasEnded(Pod pod) {
    return pod.getStatus() != null
        && ("Succeeded".equals(pod.getStatus().getPhase())
            || "Failed".equals(pod.getStatus().getPhase()));
  }

  private static String label(HasMetadata object, String key) {
    Map<String, String> labels = object.getMetadata().getLabels();
    return labels == null ? "" : labels.getOrDefault(key, "");
  }

  private static <T> Optional<T> ifAllowed(Supplier<@Nullable T> read) {
    try {
      return Optional.ofNullable(read.get());
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      LOG.debug("A right is missing to find out where Tasuki runs: {}", e.getMessage());
      return Optional.empty();
    }
  }
}
