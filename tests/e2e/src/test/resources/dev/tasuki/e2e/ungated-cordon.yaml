runbook: ungated-cordon
title: Keep new pods off a node
category: node
owner: "@sre-oncall"
target: cluster
parameters:
  node: { type: name }
steps:
  - { id: cordon, title: Cordon the node, action: kubernetes.cordon, with: { node: "${params.node}" } }
