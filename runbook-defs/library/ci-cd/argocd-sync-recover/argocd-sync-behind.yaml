guard: argocd-sync-behind
title: The Application is still not in sync
parameters:
  namespace: { type: name, description: Namespace of the Application }
  application: { type: name, description: Name of the Application }
steps:
  - { id: latest, run: argocd-sync-state, with: { namespace: "${params.namespace}", application: "${params.application}" } }
  - { id: behind, assert: steps.latest.behind, message: "${params.application} is in sync again." }
