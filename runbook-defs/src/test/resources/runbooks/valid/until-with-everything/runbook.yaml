runbook: sample
title: A sample
category: node
owner: "@sre"
target: cluster
steps:
  - id: fleet
    action: kubernetes.list
    with: { kind: Node }
    until: result.items.all(n, n.ready)
    status: ${size(result.items.filter(n, n.ready))} of ${size(result.items)} nodes are Ready
    give-up: size(result.items) == 0
    every: 10s
    stable: 1m
    within: 10m
    on-timeout: continue
