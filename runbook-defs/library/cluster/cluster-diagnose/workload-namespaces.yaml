block: workload-namespaces
title: Find the namespaces that have a workload of this name
parameters:
  workload: { type: string, pattern: "((Pod|Service|Deployment)/[-a-z0-9.]+)?", description: "Such as Service/api" }
steps:
  - set: { kind: 'params.workload.split("/")[0]', named: '"metadata.name=" + params.workload.split("/")[1]' }
  - id: asPod
    title: Look for ${params.workload}
    when: vars.kind == "Pod"
    action: kubernetes.list
    with: { kind: Pod, fields: "${vars.named}" }
    keep: { namespaces: "result.items.map(o, o.namespace)" }
  - id: asService
    title: Look for ${params.workload}
    when: vars.kind == "Service"
    action: kubernetes.list
    with: { kind: Service, fields: "${vars.named}" }
    keep: { namespaces: "result.items.map(o, o.namespace)" }
  - id: asDeployment
    title: Look for ${params.workload}
    when: vars.kind == "Deployment"
    action: kubernetes.list
    with: { kind: Deployment, fields: "${vars.named}" }
    keep: { namespaces: "result.items.map(o, o.namespace)" }
outputs:
  namespaces: steps.asPod.namespaces.or(steps.asService.namespaces).or(steps.asDeployment.namespaces).orValue([])
