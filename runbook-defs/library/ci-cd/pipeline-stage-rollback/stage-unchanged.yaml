guard: stage-unchanged
title: Nobody has rolled the stage back or deployed to it meanwhile
parameters:
  pipeline: { type: string, description: Its name }
  stage: { type: string, description: Name of the stage }
  named: { type: bool, description: The requester has specified the execution to go back to }
  execution: { type: string, default: "", description: The one that must still be its latest; empty for any }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - { id: latest, run: stage-state, with: { pipeline: "${params.pipeline}", stage: "${params.stage}", region: "${params.region}" } }
  - id: out
    assert: params.named || !steps.latest.rolledBack
    message: ${params.stage} has been rolled back already.
  - id: same
    assert: params.execution in ["", steps.latest.execution]
    message: The execution ${steps.latest.execution} has entered ${params.stage} meanwhile. Diagnose again.
