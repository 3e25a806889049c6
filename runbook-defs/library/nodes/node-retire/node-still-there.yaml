guard: node-still-there
title: The node exists and is not being removed
parameters:
  node: { type: name, description: Its name or instance id }
steps:
  - id: nodes
    action: kubernetes.list
    with: { kind: Node, limit: 5000 }
    keep: { there: "result.items.exists(n, params.node in [n.name, n.instanceId] && !n.deleting)" }
  - assert: steps.nodes.there
    message: ${params.node} is gone, or is being removed already.
