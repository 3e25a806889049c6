runbook: dead-cluster
title: Say why a cluster cannot be read
category: cluster
owner: "@sre"
target: cluster
parameters:
  next: { type: runbook, default: place }
steps:
  - id: nodes
    action: kubernetes.list
    with: { kind: Node }
    on-failure: continue
  - set: { why: failure.nodes, ready: "steps.nodes.optMap(all, size(all.items)).orValue(0)" }
  - id: more
    run: ${params.next}
    mode: diagnose
outputs:
  why: vars.why
  ready: vars.ready
