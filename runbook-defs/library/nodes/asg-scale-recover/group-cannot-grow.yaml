guard: group-cannot-grow
title: The group still lacks instances, is at its maximum, or may not launch
parameters:
  group: { type: string, description: Its name }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - { id: group, run: group-state, with: { group: "${params.group}", region: "${params.region}" } }
  - assert: steps.group.stuck
    message: ${params.group} now has its instances, and room to grow.
