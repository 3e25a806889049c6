runbook: shares
title: A sample
category: node
owner: "@sre"
target: cluster
parameters:
  ill: { type: int }
  most: { type: number }
  spare: { type: int, optional: true }
steps:
  - id: fleet
    action: kubernetes.list
    with: { kind: Node }
  - assert: params.spare.orValue(0) / size(steps.fleet.items) < params.most
    message: Against a parameter.
  - assert: params.ill / size(steps.fleet.items) < 1 / 5
    message: Against a fraction of whole numbers.
  - assert: params.ill / size(steps.fleet.items) < params.spare.orValue(0) / 100
    message: Against a percentage.
  - assert: params.ill < size(steps.fleet.items) * (2 / 3)
    message: Two thirds.
  - assert: params.ill <= size(steps.fleet.items) / 2
    message: Half of them, rounded down, is meant.
