block: workload-restart
title: Restart the pods of a workload
parameters:
  namespace: { type: name, description: Its namespace }
  workload: { type: string, pattern: (Deployment|StatefulSet|DaemonSet)/.+, description: Its kind and name }
steps:                                    # one for each kind, since permissions depend on it
  - id: deployment
    title: Restart the Deployment
    when: params.workload.startsWith("Deployment/")
    action: kubernetes.rollout
    with: { op: restart, kind: Deployment, namespace: "${params.namespace}", name: '${params.workload.split("/")[1]}' }
    undo: { none: A restart cannot be undone. }
  - id: statefulSet
    title: Restart the StatefulSet
    when: params.workload.startsWith("StatefulSet/")
    action: kubernetes.rollout
    with: { op: restart, kind: StatefulSet, namespace: "${params.namespace}", name: '${params.workload.split("/")[1]}' }
    undo: { none: A restart cannot be undone. }
  - id: daemonSet
    title: Restart the DaemonSet
    when: params.workload.startsWith("DaemonSet/")
    action: kubernetes.rollout
    with: { op: restart, kind: DaemonSet, namespace: "${params.namespace}", name: '${params.workload.split("/")[1]}' }
    undo: { none: A restart cannot be undone. }
