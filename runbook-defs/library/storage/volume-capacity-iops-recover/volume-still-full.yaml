guard: volume-still-full
title: The volume is still full
parameters:
  volume: { type: string, description: "NAMESPACE/CLAIM, or the id of its EBS volume or EFS file system" }
  full: { type: int, description: The percentage at which it counts as full }
steps:
  - { id: latest, run: volume-state, with: { volume: "${params.volume}" } }
  - id: full
    assert: steps.latest.percent < 0 || steps.latest.percent >= params.full
    message: ${params.volume} is only ${steps.latest.percent} % full.
