guard: kubernetes-access-left
title: Some of the access is still there
parameters:
  user: { type: string, description: As in kubernetes-access-state }
  binding: { type: string, description: As in kubernetes-access-state }
steps:
  - { id: latest, run: kubernetes-access-state, with: { user: "${params.user}", binding: "${params.binding}" } }
  - id: some
    assert: size(steps.latest.bindings) + size(steps.latest.policies) > 0
    message: Someone has already revoked the access.
