guard: eks-api-troubled
title: Something still keeps people from the API
parameters:
  networks: { type: list, of: cidr, description: Those that must reach the public endpoint }
  accessLost: { type: bool, description: People say that they cannot sign in or that a zone is impaired }
steps:
  - { id: api, run: eks-api-state, with: { networks: "${params.networks}" } }
  - assert: params.accessLost || !steps.api.well || steps.api.keyOff || size(steps.api.lockedOut) > 0
    message: The API of ${target.name} is well again.
