block: workload-set-text
title: Replace one text in the template of a workload
summary: Kubernetes then replaces the pods. Neither the change nor its undo overwrites a value that somebody else has set.
parameters:
  namespace: { type: name, description: Its namespace }
  workload: { type: string, description: Its kind and name }
  field: { type: string, description: A JSON Pointer }
  from: { type: string, description: The present value }
  to: { type: string, description: The new value }
steps:                                    # one for each kind, since permissions depend on it
  - id: deployment
    title: Change the Deployment
    when: params.workload.startsWith("Deployment/")
    action: kubernetes.set-field
    with: { kind: Deployment, namespace: "${params.namespace}", name: '${params.workload.split("/")[1]}', field: "${params.field}",
            from: "${toJson(params.from)}", to: "${toJson(params.to)}" }
  - id: statefulSet
    title: Change the StatefulSet
    when: params.workload.startsWith("StatefulSet/")
    action: kubernetes.set-field
    with: { kind: StatefulSet, namespace: "${params.namespace}", name: '${params.workload.split("/")[1]}', field: "${params.field}",
            from: "${toJson(params.from)}", to: "${toJson(params.to)}" }
  - id: daemonSet
    title: Change the DaemonSet
    when: params.workload.startsWith("DaemonSet/")
    action: kubernetes.set-field
    with: { kind: DaemonSet, namespace: "${params.namespace}", name: '${params.workload.split("/")[1]}', field: "${params.field}",
            from: "${toJson(params.from)}", to: "${toJson(params.to)}" }
