package dev.tasuki.diagnosis.path;

import java.util.Map;

/** Where a cluster has its DNS, on EKS and with kubeadm. */
public final class ClusterNames {
  public static final String NAMESPACE = "kube-system";
  public static final String SERVICE = "kube-dns";

  /** The name of its Deployment and of its ConfigMap. */
  public static final String COREDNS = "coredns";

  public static final Map<String, String> POD_LABELS = Map.of("k8s-app", SERVICE);

  private ClusterNames() {}
}
