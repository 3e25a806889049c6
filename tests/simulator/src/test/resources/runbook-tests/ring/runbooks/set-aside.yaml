runbook: set-aside
title: Cordon a node
category: node
owner: "@sre"
target: cluster
steps:
  - { id: cordon, action: kubernetes.cordon, with: { node: n1 } }
