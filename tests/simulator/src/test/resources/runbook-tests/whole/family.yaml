runbook: family
title: A child shares the lock of its parent
category: node
owner: "@sre"
target: cluster
lock: nodes
parameters:
  soak: { type: duration, default: 10m }
steps:
  - { id: own, action: kubernetes.cordon, with: { node: n0 } }
  - id: both
    timeout: 2h
    on-timeout: undo
    parallel:
      - { id: child, run: slow-cordon, with: { soak: "${params.soak}" } }
      - { id: well, ask: { text: "Is all well?", who: ["@sre"], within: 1h } }
