runbook: counted
title: A sample
category: node
owner: "@sre"
target: cluster
lock: nodes
parameters:
  node: { type: name }
steps:
  - { id: aside, action: kubernetes.cordon, with: { node: "${params.node}" } }
  - id: drain
    gate: Empty it?
    action: kubernetes.drain-node
    with: { node: "${params.node}" }
    undo: { none: Evicted pods run elsewhere. }
  - assert: steps.drain.evictedCount > 0
    message: Nothing was evicted.
  - action: kubernetes.list
    with: { kind: Node }
    until: result.items.exists(n, n.ready)
    within: 5m
