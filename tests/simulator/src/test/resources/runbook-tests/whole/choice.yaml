runbook: choice
title: A sample
category: node
owner: "@sre"
target: cluster
parameters:
  chosen: { type: runbook, default: node-replace }
steps:
  - id: child
    run: ${params.chosen}
    mode: diagnose
