runbook: uncordoned
title: A sample
category: node
owner: "@sre"
target: cluster
lock: nodes
parameters:
  node: { type: name }
steps:
  - { id: aside, action: kubernetes.cordon, with: { node: "${params.node}" } }
  - { id: back, action: kubernetes.uncordon, with: { node: "${params.node}" } }
  - id: drain
    gate: Empty it?
    action: kubernetes.drain-node
    with: { node: "${params.node}" }
    undo: { none: Evicted pods run elsewhere. }
  - assert: size(steps.drain.blocked) == 0
    message: Pods are left.
  - action: kubernetes.list
    with: { kind: Node }
    until: result.items.exists(n, n.ready)
    within: 5m
