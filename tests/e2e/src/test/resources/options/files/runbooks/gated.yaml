runbook: gated
title: Cordon a node
category: node
owner: "@sre-oncall"
target: cluster
triggers:
  - { source: schedule, cron: "30 2 1 6 *", zone: Asia/Tokyo, target: prod-a, with: { node: n1 } }
parameters:
  node: { type: name, description: Name of the node }
steps:
  - { id: aside, gate: "Cordon it?", action: kubernetes.cordon, with: { node: "${params.node}" } }
