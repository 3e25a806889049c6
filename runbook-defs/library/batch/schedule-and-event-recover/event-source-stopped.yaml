guard: event-source-stopped
title: Nobody else has restarted it
parameters:
  name: { type: string, description: Its name or ARN }
  kind: { type: string, description: The kind of resource }
  bus: { type: string, description: Its bus or group }
  anyway: { type: bool, description: Skip this check }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - { id: source, run: event-source-state,
      with: { name: "${params.name}", kind: "${params.kind}", bus: "${params.bus}", region: "${params.region}" } }
  - assert: params.anyway || steps.source.stopped
    message: ${params.name} is now ${steps.source.status}.
