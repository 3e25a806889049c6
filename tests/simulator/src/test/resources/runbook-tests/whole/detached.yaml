runbook: detached
title: A child that nobody waits for
category: node
owner: "@sre"
target: cluster
steps:
  - { id: child, run: slow-cordon, wait: false }
  - wait: 5m
