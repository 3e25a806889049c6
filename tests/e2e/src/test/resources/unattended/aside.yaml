runbook: aside
title: Cordon a node
category: node
owner: "@sre-oncall"
target: cluster
lock: ${params.node}
parameters:
  node: { type: name, description: Name of the node }
triggers:
  - { source: schedule, target: prod-a, cron: "* * * * *", zone: Asia/Tokyo, start: execute, with: { node: SOME_NODE } }
  - { source: schedule, target: prod-a, cron: "TEN_MINUTES_AGO", zone: Greenwich, start: propose, with: { node: SOME_NODE } }
steps:
  - id: cordon
    gate: Cordon ${params.node}?
    action: kubernetes.cordon
    with: { node: "${params.node}" }
