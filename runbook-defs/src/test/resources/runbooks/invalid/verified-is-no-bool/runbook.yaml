runbook: sample
title: A sample
category: node
owner: "@sre"
target: cluster
steps:
  - finish: { outcome: done, message: It is changed., verified: "${run.reason}" }
