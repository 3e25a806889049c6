runbook: try-hold
title: Practise with a held run
category: node
owner: "@platform-sre"
target: cluster
parameters:
  node: { type: name, description: Name of the node }
steps:
  # This step fails if the node does not exist.
  - id: cordon
    title: Cordon the node
    action: kubernetes.cordon
    with: { node: "${params.node}" }
  # Nobody confirms this task in time, so its outcome is unknown.
  - id: cable
    title: Replace the cable
    action: people.task
    with: { text: Do not answer. This task expires in 5 seconds., who: ["@platform-sre"] }
    timeout: 5s
