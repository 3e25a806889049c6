guard: exposure-open
title: The bucket or snapshot is still public
parameters:
  name: { type: string, description: Its name or id }
  kind: { type: string, description: The kind of resource }
  anyway: { type: bool, description: Skip this check }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - { id: access, run: exposure-state,
      with: { name: "${params.name}", kind: "${params.kind}", region: "${params.region}" } }
  - assert: params.anyway || steps.access.open
    message: Someone has closed ${params.name}. Reports may still be due, so start again with reportOnly=true.
