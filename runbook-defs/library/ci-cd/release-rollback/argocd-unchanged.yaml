guard: argocd-unchanged
title: Argo CD has deployed nothing else meanwhile
parameters:
  namespace: { type: name, description: Namespace of the Application }
  application: { type: name, description: Name of the Application }
  id: { type: int, description: The last entry of its history that the run has seen }
steps:
  - { id: latest, run: argocd-history, with: { namespace: "${params.namespace}", application: "${params.application}" } }
  - id: same
    assert: steps.latest.present == params.id
    message: Argo CD has deployed ${params.application} again meanwhile. Diagnose again.
