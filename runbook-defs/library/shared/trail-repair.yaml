block: trail-repair
title: Recreate or correct a trail, and start it
# Deprecated: it keeps working for the runbooks of teams, but is no longer improved.
region: ${params.region}
parameters:
  trail: { type: string, description: Name or ARN }
  faults: { type: list, of: string, description: "The faults, as audit-state reports them" }
  bucket: { type: string, description: Where it must deliver; empty keeps the current bucket }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: create
    title: Recreate the trail, without its former prefix, KMS key and data events
    when: '"trail-deleted" in params.faults'
    action: aws.call
    with:
      service: cloudtrail
      operation: CreateTrail
      params:
        name: ${params.trail.substring(params.trail.lastIndexOf("/") + 1)}
        s3BucketName: ${params.bucket}
        isMultiRegionTrail: true
        includeGlobalServiceEvents: true
        enableLogFileValidation: true
    undo: { none: Recording is never turned off again. }
  - id: correct
    title: Correct the settings of the trail
    when: params.faults.exists(f, f in ["wrong-bucket", "no-validation", "one-region"])
    action: aws.call
    with:
      service: cloudtrail
      operation: UpdateTrail
      params:
        name: ${params.trail}
        s3BucketName: ${optional.ofNonZeroValue(params.bucket)}
        enableLogFileValidation: ${optional.ofNonZeroValue("no-validation" in params.faults)}
        isMultiRegionTrail: ${optional.ofNonZeroValue("one-region" in params.faults)}
        includeGlobalServiceEvents: ${optional.ofNonZeroValue("one-region" in params.faults)}
    undo: { none: Recording is never reduced again. }
  # An approval of StartLogging rests on the trail's bucket. If that is another by now, the caller's gate asks again.
  - id: start
    title: Start the trail
    when: params.faults.exists(f, f in ["trail-deleted", "trail-stopped"])
    action: aws.call
    with: { service: cloudtrail, operation: StartLogging,
            params: { name: "${params.trail}" } }
    undo: { none: Recording is never turned off again. }
