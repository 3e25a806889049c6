runbook: timed
title: Cordon a node for an hour
owner: "@sre-oncall"
target: cluster
parameters:
  node: { type: name, description: Name of the node }
steps:
  - { id: aside, gate: { ask: "Cordon it?", for: 1h }, kubernetes.cordon: { node: "${params.node}" } }
