guard: claim-stuck
title: The claim is still unbound, or a pod still waits for it
parameters:
  namespace: { type: name, description: Its namespace }
  claim: { type: name, description: Its name }
steps:
  - { id: latest, run: claim-state, with: { namespace: "${params.namespace}", claim: "${params.claim}" } }
  - { id: stuck, assert: steps.latest.stuck, message: "${params.claim} is bound, and no pod waits for it any more." }
