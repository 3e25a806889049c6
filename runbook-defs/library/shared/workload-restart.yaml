block: workload-restart
title: Restart the pods of a workload, and stop if a fresh one fails
summary: >-
  Replaces the failing pods first. Pods that serve follow only once a fresh pod has stayed Ready for "trial". If a fresh
  pod fails, the step fails, and names the ConfigMaps that changed since the serving pods started.
parameters:
  namespace: { type: name, description: Its namespace }
  workload: { type: string, pattern: (Deployment|StatefulSet|DaemonSet)/.+, description: Its kind and name }
  all: { type: bool, default: true, description: "Also replace the pods that serve, such as those that hold an old Secret or ConfigMap" }
  trial: { type: duration, default: 1m, min: 1s, max: 10m, description: How long the first fresh pod must stay Ready }
  downtime: { type: bool, default: false, description: Accept that serving pods stop before a fresh one runs }
steps:                                    # one for each kind, since permissions depend on it
  - id: deployment
    title: Restart the Deployment
    when: params.workload.startsWith("Deployment/")
    action: kubernetes.restart
    with:
      { kind: Deployment, namespace: "${params.namespace}", name: '${params.workload.split("/")[1]}',
        all: "${params.all}", trial: "${params.trial}", downtime: "${params.downtime}" }
    undo: { none: A restart cannot be undone. }
  - id: statefulSet
    title: Restart the StatefulSet
    when: params.workload.startsWith("StatefulSet/")
    action: kubernetes.restart
    with:
      { kind: StatefulSet, namespace: "${params.namespace}", name: '${params.workload.split("/")[1]}',
        all: "${params.all}", trial: "${params.trial}", downtime: "${params.downtime}" }
    undo: { none: A restart cannot be undone. }
  - id: daemonSet
    title: Restart the DaemonSet
    when: params.workload.startsWith("DaemonSet/")
    action: kubernetes.restart
    with:
      { kind: DaemonSet, namespace: "${params.namespace}", name: '${params.workload.split("/")[1]}',
        all: "${params.all}", trial: "${params.trial}", downtime: "${params.downtime}" }
    undo: { none: A restart cannot be undone. }
