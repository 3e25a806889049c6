runbook: gated
title: A change behind a gate
category: node
owner: "@sre"
target: cluster
steps:
  - { id: look, action: kubernetes.get, with: { kind: Node, name: n1 } }
  - { id: aside, gate: "Cordon ${steps.look.name}?", action: kubernetes.cordon, with: { node: n1 } }
