guard: pending-still
title: Pods still wait for a node, a quota or an autoscaler
parameters:
  namespace: { type: name, description: Their namespace }
steps:
  - { id: latest, run: pending-state, with: { namespace: "${params.namespace}" } }
  - { id: waits, assert: steps.latest.short, message: "No pod of ${params.namespace} waits any more." }
