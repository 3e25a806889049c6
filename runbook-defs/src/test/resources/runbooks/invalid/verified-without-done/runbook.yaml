runbook: sample
title: A sample
category: node
owner: "@sre"
target: cluster
steps:
  - finish: { outcome: no-action, message: All is well., verified: true }
