runbook: sample
title: A sample
category: node
owner: "@sre"
target: cluster
steps:
  - id: nodes
    foreach: { in: "['n1', 'n2']", as: node }
    steps:
      - id: look
        gate: { ask: Go?, for: 2h }
        kubernetes.get: { kind: Node, name: "${node}" }
