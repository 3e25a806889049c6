guard: audit-broken
title: The trail or the recorder is still failing
parameters:
  trail: { type: string, description: As in audit-state }
  recorder: { type: string, description: As in audit-state }
  bucket: { type: string, description: As in audit-state }
  baseline: { type: bool, description: As in audit-state }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: audit
    run: audit-state
    with: { trail: "${params.trail}", recorder: "${params.recorder}", bucket: "${params.bucket}",
            baseline: "${params.baseline}", region: "${params.region}" }
  - assert: size(steps.audit.faults) > 0
    message: Recording works again. You should still find out who interrupted it.
