runbook: sample
category: node
owner: "@sre"
target: cluster
parameters:
  node: { description: A node }
steps:
  - id: fleet
    action: kubernetes.list
    with: { kind: Node }
