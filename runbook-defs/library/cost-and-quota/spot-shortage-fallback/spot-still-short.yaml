guard: spot-still-short
title: The group still lacks instances
parameters:
  group: { type: string, description: "Its name; without one, the check is skipped" }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - { id: group, when: params.group != "", run: group-state,
      with: { group: "${params.group}", region: "${params.region}" } }
  - assert: steps.group.serving.orValue(0) < steps.group.desired.orValue(1)
    message: ${params.group} now has all its instances.
