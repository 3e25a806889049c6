guard: bucket-versioned
title: The bucket still keeps old versions
parameters:
  bucket: { type: string, description: Its name }
steps:
  - id: versioning
    action: aws.call
    with: { service: s3, operation: GetBucketVersioning,
            params: { bucket: "${params.bucket}" } }
  - assert: steps.versioning.status == "Enabled"
    message: Someone has suspended the versioning of ${params.bucket}. Stop them, enable it, and start again.
