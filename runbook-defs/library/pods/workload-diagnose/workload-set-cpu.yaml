block: workload-set-cpu
title: Set the CPU limit of a container, which replaces the pods
parameters:
  namespace: { type: name, description: Its namespace }
  workload: { type: string, pattern: (Deployment|StatefulSet|DaemonSet)/.+, description: Its kind and name }
  container: { type: name, description: Name of the container }
  limit: { type: string, description: The new limit }
  from: { type: int, description: "The present revision, which an undo brings back" }
  trial: { type: duration, default: 1m, min: 1s, max: 10m, description: How long a fresh pod must stay Ready before serving pods are replaced }
steps:                                    # one for each kind, since permissions depend on it
  - id: deployment
    title: Set the CPU limit of the Deployment
    when: params.workload.startsWith("Deployment/")
    action: kubernetes.set-resources
    with:
      { kind: Deployment, namespace: "${params.namespace}", name: '${params.workload.split("/")[1]}',
        container: "${params.container}", cpuLimit: "${params.limit}", trial: "${params.trial}" }
    undo:
      - id: deploymentUndo
        title: Restore the previous revision of the Deployment
        action: kubernetes.rollout
        with: { op: undo, kind: Deployment, namespace: "${input.namespace}", name: "${input.name}", toRevision: "${params.from}" }
  - id: statefulSet
    title: Set the CPU limit of the StatefulSet
    when: params.workload.startsWith("StatefulSet/")
    action: kubernetes.set-resources
    with:
      { kind: StatefulSet, namespace: "${params.namespace}", name: '${params.workload.split("/")[1]}',
        container: "${params.container}", cpuLimit: "${params.limit}", trial: "${params.trial}" }
    undo:
      - id: statefulSetUndo
        title: Restore the previous revision of the StatefulSet
        action: kubernetes.rollout
        with: { op: undo, kind: StatefulSet, namespace: "${input.namespace}", name: "${input.name}", toRevision: "${params.from}" }
  - id: daemonSet
    title: Set the CPU limit of the DaemonSet
    when: params.workload.startsWith("DaemonSet/")
    action: kubernetes.set-resources
    with:
      { kind: DaemonSet, namespace: "${params.namespace}", name: '${params.workload.split("/")[1]}',
        container: "${params.container}", cpuLimit: "${params.limit}", trial: "${params.trial}" }
    undo:
      - id: daemonSetUndo
        title: Restore the previous revision of the DaemonSet
        action: kubernetes.rollout
        with: { op: undo, kind: DaemonSet, namespace: "${input.namespace}", name: "${input.name}", toRevision: "${params.from}" }
