runbook: by-a-child
title: A sample
category: node
owner: "@sre"
target: cluster
triggers:
  - { source: falco, target: prod-a, start: execute }
steps:
  - { id: child, run: second-trigger }
