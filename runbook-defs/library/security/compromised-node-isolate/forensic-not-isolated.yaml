guard: forensic-not-isolated
title: The instance of the node is not isolated yet
parameters:
  node: { type: name, description: Its name or instance id }
steps:
  - { id: latest, run: forensic-state, with: { node: "${params.node}" } }
  - { id: open, assert: "!steps.latest.instance.isolated", message: "${steps.latest.id} is isolated already." }
