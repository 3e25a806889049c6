block: bucket-history
title: Read whether a bucket keeps old versions, and for how long
parameters:
  bucket: { type: string, description: Its name }
steps:
  - id: versioning
    action: aws.call
    with: { service: s3, operation: GetBucketVersioning,
            params: { bucket: "${params.bucket}" } }
  - id: lifecycle
    action: aws.call
    with: { service: s3, operation: GetBucketLifecycleConfiguration,
            params: { bucket: "${params.bucket}" } }
    keep:
      days: >-
        sort(result.rules.filter(r, r.status == "Enabled").map(r, r.noncurrentVersionExpiration.noncurrentDays)
        .filter(days, days > 0))[?0].orValue(0)
    on-failure: continue
  - assert: failure.lifecycle in ["", "not-found"]
    message: The lifecycle rules of ${params.bucket} cannot be read (${failure.lifecycle}).
outputs:
  versioned: steps.versioning.status == "Enabled"
  expiry: steps.lifecycle.days.orValue(0) # days, of the strictest rule for any prefix; 0 without one
