guard: memory-fits
title: The cluster has room for more memory
parameters:
  limitMi: { type: int, description: The new limit of one container in MiB }
  moreMi: { type: int, description: "The additional memory that all its pods request, in MiB" }
steps:
  - id: nodes
    action: kubernetes.list
    with: { kind: Node, limit: 5000 }
    keep: { sizes: "[0] + result.items.filter(n, n.ready && !n.unschedulable).map(n, n.allocatableMemoryBytes / 1048576)" }
  - id: onNode
    assert: params.limitMi * 100 <= max(steps.nodes.sizes) * 60
    message: ${params.limitMi}Mi is more than 60 % of the largest node (${max(steps.nodes.sizes)}Mi). Add larger nodes first.
  - id: pods
    when: params.moreMi > 0
    action: kubernetes.list
    with: { kind: Pod, fields: status.phase=Running, limit: 5000 }
    keep: { requested: "sum([0] + result.items.map(p, p.memoryRequestBytes / 1048576))" }
  - id: inCluster
    assert: (steps.pods.requested.orValue(0) + params.moreMi) * 100 <= sum(steps.nodes.sizes) * 90
    message: Pods would request more than 90 % of the cluster's memory. Add nodes first.
