guard: audit-broken
title: The trail or the recorder is still failing
parameters:
  trail: { type: string, description: Name or ARN; empty for none }
  recorder: { type: string, description: Its name; * for any; empty for none }
  bucket: { type: string, description: Where the trail must deliver; empty for anywhere }
  baseline: { type: bool, description: "The trail must have validation, all regions and management events" }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: audit
    action: aws.audit.recording
    with: { trail: "${params.trail}", recorder: "${params.recorder}", bucket: "${params.bucket}",
            baseline: "${params.baseline}", region: "${params.region}" }
  - assert: size(steps.audit.faults) > 0
    message: Recording works again. You should still find out who interrupted it.
