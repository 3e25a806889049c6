runbook: slow-cordon
title: Keep a lock for a while
category: node
owner: "@sre"
target: cluster
lock: nodes
parameters:
  soak: { type: duration, default: 10m }
steps:
  - { id: first, action: kubernetes.cordon, with: { node: n1 } }
  - wait: ${params.soak}
  - { id: second, action: kubernetes.cordon, with: { node: n2 } }
