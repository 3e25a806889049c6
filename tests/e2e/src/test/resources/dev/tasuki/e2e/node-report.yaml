runbook: node-report
title: Report a node that is stuck
category: communication
owner: "@sre-oncall"
target: cluster
lock: report/${params.node}
premise:
  - node-not-ready: { node: "${params.node}" }
parameters:
  node: { type: name, description: The node that the alert names }
triggers:
  - source: any
    when: alert.name == "ShopMachineStuck"
    target: ${alert.labels.cluster}
    with: { node: "${alert.labels.node}" }
    start: propose
steps:
  - id: finding
    when: run.mode == "diagnose"
    finish: { outcome: done, message: "A mount blocks ${params.node}.", fix: "Report ${params.node}" }
  - id: report
    gate: Report ${params.node}?
    action: slack.post
    risk: disruptive
    with: { text: "${params.node} is stuck" }
    undo: { none: It has been read. }
  - id: afterwards
    action: kubernetes.list
    with: { kind: Node }
    until: size(result.items) > 0
    within: 5m
