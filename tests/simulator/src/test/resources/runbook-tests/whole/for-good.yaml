runbook: for-good
title: Cordon a node for good
category: node
owner: "@sre"
target: cluster
lock: nodes
guards: [fleet]
premise: [node-not-ready: { node: "${params.node}" }]
parameters:
  node: { type: name }
triggers:
  - source: alertmanager
    when: alert.name == "KubeNodeNotReady"
    target: ${alert.labels.cluster}
    with: { node: "${alert.labels.node}" }
    start: execute
steps:
  - id: before
    action: kubernetes.get
    with: { kind: Node, name: "${params.node}" }
    evidence: The node as it was
  - id: gone
    gate: Cordon ${params.node} for good?
    action: kubernetes.cordon
    with: { node: "${params.node}" }
    risk: irreversible
    undo: { none: It is meant to stay. }
  - id: after
    action: kubernetes.get
    with: { kind: Node, name: "${params.node}" }
    until: result.unschedulable
    within: 5m
  - assert: now - steps.before.created < duration("24h")
    on-failure: hold
    message: The node is older than a day.
