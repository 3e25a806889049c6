runbook: sample
title: A sample
category: node
owner: "@sre"
target: cluster
steps:
  - gate: Go on?
    steps:
      - id: cordon
        action: kubernetes.cordon
        with: { node: n1 }
  - wait: 1m
