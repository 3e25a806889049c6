runbook: soft-hyphen
title: A sample
category: node
owner: "@sre"
target: cluster
steps:
  - id: fleet
    action: kuber­netes.list
    with: { kind: Node }
  - assert: size(steps.fleet.items) > 0
    message: No nodes.
