runbook: node-care
title: Care for ${params.node}
category: node
owner: "@platform-sre"
target: cluster
parameters:
  node: { type: name }
steps:
  - id: replace
    run: node-replace
    with: { node: "${params.node}", patience: 5s, steady: 5s }
