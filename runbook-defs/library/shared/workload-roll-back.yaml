block: workload-roll-back
title: Restore an earlier revision of a workload
parameters:
  namespace: { type: name, description: Its namespace }
  workload: { type: string, pattern: (Deployment|StatefulSet|DaemonSet)/.+, description: Its kind and name }
  from: { type: int, description: "The present revision, which an undo brings back" }
  to: { type: int, min: 1, description: The revision to go back to }
  trial: { type: duration, default: 1m, min: 1s, max: 10m, description: How long a fresh pod must stay Ready before serving pods are replaced }
steps:                                    # one for each kind, since permissions depend on it
  - id: deployment
    title: Roll the Deployment back
    when: params.workload.startsWith("Deployment/")
    action: kubernetes.rollout
    with:
      { kind: Deployment, namespace: "${params.namespace}", name: '${params.workload.split("/")[1]}',
        op: undo, toRevision: "${params.to}", trial: "${params.trial}" }
    undo:
      - id: deploymentUndo
        title: Restore the previous revision of the Deployment
        action: kubernetes.rollout
        with: { op: undo, kind: Deployment, namespace: "${input.namespace}", name: "${input.name}", toRevision: "${params.from}" }
  - id: statefulSet
    title: Roll the StatefulSet back
    when: params.workload.startsWith("StatefulSet/")
    action: kubernetes.rollout
    with:
      { kind: StatefulSet, namespace: "${params.namespace}", name: '${params.workload.split("/")[1]}',
        op: undo, toRevision: "${params.to}", trial: "${params.trial}" }
    undo:
      - id: statefulSetUndo
        title: Restore the previous revision of the StatefulSet
        action: kubernetes.rollout
        with: { op: undo, kind: StatefulSet, namespace: "${input.namespace}", name: "${input.name}", toRevision: "${params.from}" }
  - id: daemonSet
    title: Roll the DaemonSet back
    when: params.workload.startsWith("DaemonSet/")
    action: kubernetes.rollout
    with:
      { kind: DaemonSet, namespace: "${params.namespace}", name: '${params.workload.split("/")[1]}',
        op: undo, toRevision: "${params.to}", trial: "${params.trial}" }
    undo:
      - id: daemonSetUndo
        title: Restore the previous revision of the DaemonSet
        action: kubernetes.rollout
        with: { op: undo, kind: DaemonSet, namespace: "${input.namespace}", name: "${input.name}", toRevision: "${params.from}" }
