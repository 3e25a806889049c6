runbook: many
title: Change many nodes that do not exist
category: node
owner: "@sre-oncall"
target: cluster
steps:
  - id: nodes
    foreach: { in: "['gone-1', 'gone-2', 'gone-3', 'gone-4', 'gone-5', 'gone-6']", as: node, at-most: 6, stop-after: 6 }
    steps:
      - { id: cordon, action: kubernetes.cordon, with: { node: "${node}" } }
