runbook: sample
title: A sample
category: node
owner: "@sre"
target: cluster
steps:
  - id: fleet
    action: kubernetes.list
    with: { kind: Node }
    status: Nodes
