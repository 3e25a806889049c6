runbook: defaults
title: A sample
category: node
owner: "@sre"
target: cluster
parameters:
  patience: { type: duration, default: 2h }
  limit: { type: duration, default: 5m }
lock: shop
steps:
  - id: jobs
    gate: Run them?
    steps:
      - id: one
        action: kubernetes.run-job
        with: { image: tools, namespace: shop, args: [one], within: "${params.patience}" }
        timeout: 10m
        undo: { none: Nothing is lost. }
      - id: two
        action: kubernetes.run-job
        with: { image: tools, namespace: shop, args: [two], within: 1h }
        timeout: ${params.limit}
        undo: { none: Nothing is lost. }
  - assert: steps.one.succeeded && steps.two.succeeded
    message: A Job failed.
  - action: kubernetes.list
    with: { kind: Node }
    until: result.items.all(n, n.ready)
    within: 5m
