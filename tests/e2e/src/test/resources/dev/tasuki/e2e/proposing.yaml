runbook: proposing
title: Take a noisy node out of service
category: nodes
owner: "@platform-sre"
target: cluster
parameters:
  node: { type: string, description: Its name }
triggers:
  - source: alertmanager
    when: alert.name == "NodeIsNoisy"
    target: prod-a
    with: { node: "${alert.labels.node}" }
    start: propose
steps:
  - when: run.mode == "diagnose"
    finish: { outcome: done, message: "${params.node} is noisy.", fix: "Cordon ${params.node}" }
  - id: cordon
    gate: Cordon ${params.node}?
    action: kubernetes.cordon
    with: { node: "${params.node}" }
