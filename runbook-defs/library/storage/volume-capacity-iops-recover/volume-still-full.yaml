guard: volume-still-full
title: Nobody has made room on the volume
parameters:
  volume: { type: string, description: "NAMESPACE/CLAIM, or the id of its EBS volume or EFS file system" }
  full: { type: int, description: From this percentage on it counts as full }
steps:
  - { id: latest, run: volume-state, with: { volume: "${params.volume}" } }
  - id: full
    assert: steps.latest.percent < 0 || steps.latest.percent >= params.full
    message: ${params.volume} is only ${steps.latest.percent} % full.
