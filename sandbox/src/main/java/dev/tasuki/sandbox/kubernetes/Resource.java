package dev.tasuki.sandbox.kubernetes;

import java.util.List;

/** A kind of thing that the API knows. */
record Resource(String group, String version, String plural, String kind, boolean namespaced) {
  static final Resource NODES = new Resource("", "v1", "nodes", "Node", false);
  static final Resource NAMESPACES = new Resource("", "v1", "namespaces", "Namespace", false);
  static final Resource PODS = new Resource("", "v1", "pods", "Pod", true);
  static final Resource BUDGETS =
      new Resource("policy", "v1", "poddisruptionbudgets", "PodDisruptionBudget", true);
  static final Resource DEPLOYMENTS = new Resource("apps", "v1", "deployments", "Deployment", true);
  static final Resource REPLICA_SETS =
      new Resource("apps", "v1", "replicasets", "ReplicaSet", true);
  static final Resource DAEMON_SETS = new Resource("apps", "v1", "daemonsets", "DaemonSet", true);
  static final Resource STATEFUL_SETS =
      new Resource("apps", "v1", "statefulsets", "StatefulSet", true);

  static final List<Resource> WORKLOADS =
      List.of(DEPLOYMENTS, REPLICA_SETS, STATEFUL_SETS, DAEMON_SETS);

  static final List<Resource> ALL =
      List.of(
          NODES,
          PODS,
          BUDGETS,
          REPLICA_SETS,
          DAEMON_SETS,
          STATEFUL_SETS,
          NAMESPACES,
          new Resource("", "v1", "events", "Event", true),
          new Resource("", "v1", "configmaps", "ConfigMap", true),
          new Resource("", "v1", "services", "Service", true),
          new Resource("", "v1", "persistentvolumeclaims", "PersistentVolumeClaim", true),
          new Resource("", "v1", "replicationcontrollers", "ReplicationController", true),
          DEPLOYMENTS,
          new Resource("batch", "v1", "jobs", "Job", true),
          new Resource("", "v1", "limitranges", "LimitRange", true),
          new Resource("", "v1", "resourcequotas", "ResourceQuota", true),
          new Resource("", "v1", "persistentvolumes", "PersistentVolume", false),
          new Resource(
              "admissionregistration.k8s.io",
              "v1",
              "mutatingwebhookconfigurations",
              "MutatingWebhookConfiguration",
              false),
          new Resource(
              "admissionregistration.k8s.io",
              "v1",
              "validatingwebhookconfigurations",
              "ValidatingWebhookConfiguration",
              false),
          new Resource("apps", "v1", "controllerrevisions", "ControllerRevision", true),
          new Resource(
              "autoscaling", "v2", "horizontalpodautoscalers", "HorizontalPodAutoscaler", true),
          new Resource("batch", "v1", "cronjobs", "CronJob", true),
          new Resource("discovery.k8s.io", "v1", "endpointslices", "EndpointSlice", true),
          new Resource("networking.k8s.io", "v1", "ingresses", "Ingress", true),
          new Resource("networking.k8s.io", "v1", "networkpolicies", "NetworkPolicy", true),
          new Resource("rbac.authorization.k8s.io", "v1", "roles", "Role", true),
          new Resource("rbac.authorization.k8s.io", "v1", "rolebindings", "RoleBinding", true),
          new Resource("storage.k8s.io", "v1", "storageclasses", "StorageClass", false),
          new Resource("coordination.k8s.io", "v1", "leases", "Lease", true),
          new Resource("storage.k8s.io", "v1", "volumeattachments", "VolumeAttachment", false));

  String apiVersion() {
    return group.isEmpty() ? version : group + "/" + version;
  }
}
