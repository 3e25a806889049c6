runbook: node-empty
title: Move the pods off a node
category: node
owner: "@sre-oncall"
target: cluster
lock: nodes
parameters:
  node: { type: name }
steps:
  - id: empty
    gate: Move all pods off ${params.node}?
    steps:
      - { id: aside, title: "No new pods on ${params.node}", action: kubernetes.cordon, with: { node: "${params.node}" } }
      - id: drain
        title: Evict the pods of ${params.node}
        action: kubernetes.drain-node
        with: { node: "${params.node}", skipTerminatingFor: 1s }
        undo: { none: Evicted pods run elsewhere. }
  - { assert: size(steps.drain.blocked) == 0, message: "Pods are still on ${params.node}.", on-failure: hold }
  - id: others
    action: kubernetes.list
    with: { kind: Node }
    until: result.items.filter(n, n.name != params.node).all(n, n.ready)
    within: 10m
