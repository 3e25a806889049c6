runbook: stuck
title: Change nodes that do not exist
category: node
owner: "@sre-oncall"
target: cluster
lock: stuck
steps:
  - { id: first, action: kubernetes.cordon, with: { node: missing-1 } }
  - { id: second, action: kubernetes.cordon, with: { node: missing-2 } }
  - { id: third, action: kubernetes.cordon, with: { node: missing-3 } }
