runbook: edit
title: Scale as a colleague would
target: cluster
parameters:
  name: { type: name }
steps:
  - id: scale
    gate: Scale it?
    verify: { none: The test looks. }
    undo: { none: It is meant to stay. }
    kubernetes.scale: { kind: Deployment, namespace: shop, name: "${params.name}", replicas: 12 }
