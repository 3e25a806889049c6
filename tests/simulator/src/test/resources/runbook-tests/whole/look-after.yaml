runbook: look-after
title: Look after
category: node
owner: "@sre"
target: cluster
parameters:
  count: { type: int }
steps:
  - id: ok
    ask:
      text: Are ${params.count} nodes fine?
      who: ["@sre"]
      within: 10m
      fields:
        fine: { type: bool }
  - id: pods
    action: kubernetes.list
    with: { kind: Pod }
  - assert: size(steps.pods.items) > 0
    message: no pods
