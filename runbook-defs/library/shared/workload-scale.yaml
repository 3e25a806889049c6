block: workload-scale
title: Scale a Deployment or StatefulSet
parameters:
  namespace: { type: name, description: Its namespace }
  workload: { type: string, description: Its kind and name }
  from: { type: int, description: "The current number of replicas, which an undo restores" }
  to: { type: int, description: The new number of replicas }
steps:                                    # one for each kind, since permissions depend on it
  - id: deployment
    title: Scale the Deployment to ${params.to}
    when: params.workload.startsWith("Deployment/")
    action: kubernetes.scale
    with: { kind: Deployment, namespace: "${params.namespace}", name: '${params.workload.split("/")[1]}',
            from: "${params.from}", replicas: "${params.to}" }
    undo:
      - id: deploymentUndo
        title: Scale the Deployment back
        action: kubernetes.scale
        with: { kind: Deployment, namespace: "${input.namespace}", name: "${input.name}", replicas: "${params.from}" }
  - id: statefulSet
    title: Scale the StatefulSet to ${params.to}
    when: params.workload.startsWith("StatefulSet/")
    action: kubernetes.scale
    with: { kind: StatefulSet, namespace: "${params.namespace}", name: '${params.workload.split("/")[1]}',
            from: "${params.from}", replicas: "${params.to}" }
    undo:
      - id: statefulSetUndo
        title: Scale the StatefulSet back
        action: kubernetes.scale
        with: { kind: StatefulSet, namespace: "${input.namespace}", name: "${input.name}", replicas: "${params.from}" }
