package dev.tasuki.diagnosis.path;

import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.Map;

/** Where a cluster has its DNS, on EKS and with kubeadm. */
public final class ClusterNames {
  public static final String NAMESPACE = "kube-system";
  public static final String SERVICE = "kube-dns";

  /** The name of its Deployment and of its ConfigMap. */
  public static final String COREDNS = "coredns";

  public static final Map<String, String> POD_LABELS = Map.of("k8s-app", SERVICE);

  private ClusterNames() {}

  /** The nodes of EKS Auto Mode run a CoreDNS of their own, whatever the Deployment does. */
  public static boolean resolvesOnItsNode(Cluster cluster, Workload caller) {
    return !caller.live().isEmpty()
        && caller.live().stream()
            .map(pod -> cluster.node(pod).map(ApiObject::labels).orElse(Map.of()))
            .allMatch(labels -> "auto".equals(labels.get("eks.amazonaws.com/compute-type")));
  }
}
