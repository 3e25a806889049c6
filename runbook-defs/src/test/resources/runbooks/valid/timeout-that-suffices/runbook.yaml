runbook: sample
title: A sample
category: node
owner: "@sre"
target: cluster
lock: nodes
parameters:
  patience: { type: duration }
steps:
  - { id: cordon, action: kubernetes.cordon, with: { node: n1 } }
  - id: work
    gate: Drain n1?
    timeout: 1h
    steps:
      - id: drain
        action: kubernetes.drain-node
        with: { node: n1, within: 15m }
        timeout: 15m
        undo: { none: Evicted pods run elsewhere. }
      - id: again
        action: kubernetes.drain-node
        with: { node: n1, within: "${params.patience}" }
        timeout: 1m
        undo: { none: Evicted pods run elsewhere. }
  - assert: size(steps.drain.blocked) + size(steps.again.blocked) == 0
    message: Something is left.
  - action: kubernetes.list
    with: { kind: Node }
    until: result.items.all(n, n.ready)
    within: 5m
