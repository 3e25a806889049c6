runbook: sample
title: A sample
category: node
owner: "@sre"
target: cluster
lock: nodes
parameters:
  old: { type: name }
steps:
  - id: drain
    gate: Drain it?
    action: kubernetes.drain-node
    with: { node: "${params.old}" }
    undo: { none: Evicted pods run elsewhere. }
  - assert: size(steps.drain.blocked) == 0
    message: Pods are left.
  - action: kubernetes.list
    with: { kind: Node }
    until: result.items.all(n, n.ready)
    within: 5m
