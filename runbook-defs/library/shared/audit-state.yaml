block: audit-state
title: Check a trail and the AWS Config recorder for faults
# Deprecated: it keeps working for the runbooks of teams, but is no longer improved.
parameters:
  trail: { type: string, description: Name or ARN; empty for none }
  recorder: { type: string, description: Its name; * for any; empty for none }
  bucket: { type: string, description: Where the trail must deliver; empty for anywhere }
  baseline: { type: bool, description: "The trail must have validation, all regions and management events" }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: read
    action: aws.audit.recording
    with: { trail: "${params.trail}", recorder: "${params.recorder}", bucket: "${params.bucket}",
            baseline: "${params.baseline}", region: "${params.region}" }
outputs:
  faults: steps.read.faults
  inWords: translated(steps.read.inWords.en)
  stops: steps.read.stops
  recorder: steps.read.recorder
  bucket: steps.read.bucket
  validates: steps.read.validates
  deliveryError: steps.read.deliveryError
  selectors: steps.read.selectors
