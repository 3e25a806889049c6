guard: commitment-undecided
title: A commitment is expiring with no recorded decision
parameters:
  within: { type: duration, description: As in commitment-state }
  region: { type: string, default: "", max: 30, description: As in commitment-state }
steps:
  - { id: latest, run: commitment-state, with: { within: "${params.within}", region: "${params.region}" } }
  - { id: open, assert: size(steps.latest.ending) > 0, message: Every expiring commitment has a recorded decision. }
