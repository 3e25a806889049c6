runbook: drill-cordon
title: Take a node out of scheduling for a drill
category: node
owner: "@drill-organisers"
target: cluster
parameters:
  node: { type: name, description: Name of the node }
steps:
  - assert: run.drill
    message: This runbook is for drills only.
  - id: aside
    action: kubernetes.cordon
    with: { node: "${params.node}" }
  # The drill ends this run, which takes the change back.
  - wait: 7d
