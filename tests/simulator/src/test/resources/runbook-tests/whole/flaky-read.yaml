runbook: flaky-read
title: A read that Temporal retries
category: node
owner: "@sre"
target: cluster
steps:
  - { id: look, action: kubernetes.get, with: { kind: Node, name: n1 }, timeout: 5m }
  - { assert: now > run.started, message: The read took no time. }
