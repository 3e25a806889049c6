guard: eks-api-troubled
title: The API is still unreachable
parameters:
  networks: { type: list, of: cidr, description: The networks that must reach the public endpoint }
  accessLost: { type: bool, description: "Users report that they cannot sign in, or that a zone is impaired" }
steps:
  - { id: api, run: eks-api-state, with: { networks: "${params.networks}" } }
  - assert: params.accessLost || !steps.api.well || steps.api.keyOff || size(steps.api.lockedOut) > 0
    message: The API of ${target.name} is healthy again.
