block: put-back
title: Put a node back
parameters:
  node: { type: name }
steps:
  - { id: open, gate: "Open it?", action: kubernetes.uncordon, with: { node: "${params.node}" } }
