guard: claim-bound
title: The claim still has a volume
parameters:
  namespace: { type: name, description: Its namespace }
  claim: { type: name, description: Its name }
steps:
  - { id: latest, action: kubernetes.get, with: { kind: PersistentVolumeClaim, namespace: "${params.namespace}", name: "${params.claim}" } }
  - { id: still, assert: steps.latest.phase == "Bound", message: "${params.claim} has no volume any more." }
