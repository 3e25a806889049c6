runbook: behind-a-key
title: A sample
category: node
owner: "@sre"
target: cluster
steps:　
  - id: fleet
    action: kubernetes.list
    with: { kind: Node }
  - assert: size(steps.fleet.items) > 0
    message: No nodes.
