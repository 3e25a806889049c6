runbook: two-nodes
title: Cordon ${params.node}
category: node
owner: "@sre-oncall"
target: cluster
parameters:
  node: { type: name }
  other: { type: name }
steps:
  - id: first
    action: kubernetes.cordon
    with: { node: "${params.node}" }
  - id: asked
    gate: Go on?
    steps:
      - id: again
        action: kubernetes.cordon
        with: { node: "${params.node}" }
  - id: last                              # no gate covers it, and an answer chooses its node
    action: kubernetes.cordon
    with: { node: "${steps.first.changed ? params.node : params.other}" }
