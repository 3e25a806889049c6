guard: cpu-fits
title: A node is large enough for the CPU limit
parameters:
  limit: { type: string, description: "The new limit of one container, such as 500m" }
steps:
  - id: nodes
    action: kubernetes.list
    with: { kind: Node, limit: 5000 }
    keep: { largest: "max([0.0] + result.items.filter(n, n.ready && !n.unschedulable).map(n, n.allocatableCpu))" }
  - id: onNode
    assert: quantity(params.limit) <= steps.nodes.largest
    message: A CPU limit of ${params.limit} is more than the largest node has (${steps.nodes.largest}). Add replicas or larger nodes instead.
