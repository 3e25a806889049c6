guard: event-source-stopped
title: Nobody else has made it run again
parameters:
  name: { type: string, description: Its name or ARN }
  kind: { type: string, description: What it names }
  bus: { type: string, description: Its bus or group }
  anyway: { type: bool, description: The guard holds in any case }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - { id: source, run: event-source-state,
      with: { name: "${params.name}", kind: "${params.kind}", bus: "${params.bus}", region: "${params.region}" } }
  - assert: params.anyway || steps.source.stopped
    message: ${params.name} is ${steps.source.status} by now.
