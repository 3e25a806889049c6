runbook: proposed-cordon
title: Keep new pods off a slow node
category: node
owner: "@sre-oncall"
target: cluster
parameters:
  node: { type: name }
triggers:
  - { source: alertmanager, when: alert.name == "Sluggish", target: "${alert.cluster}", with: { node: "${alert.labels.node}" }, start: propose }
steps:
  - { id: other, run: db-sessions-end, mode: propose, with: { database: orders } }
  - { id: cordon, gate: "Cordon it?", action: kubernetes.cordon, with: { node: "${params.node}" } }
