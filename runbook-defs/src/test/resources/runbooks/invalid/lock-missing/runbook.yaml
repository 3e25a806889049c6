runbook: sample
title: A sample
category: node
owner: "@sre"
target: cluster
steps:
  - { id: aside, lock: nodes, action: kubernetes.cordon, with: { node: n1 } }
  - id: restart
    gate: Restart it?
    action: kubernetes.rollout
    with: { op: restart, kind: Deployment, namespace: shop, name: api }
    undo: { none: A restart cannot be taken back. }
  - action: kubernetes.get
    with: { kind: Deployment, namespace: shop, name: api }
    until: result.readyReplicas == result.replicas
    within: 5m
