block: recorder-repair
title: Recreate the AWS Config delivery channel and start the recorder
# Deprecated: it keeps working for the runbooks of teams, but is no longer improved.
region: ${params.region}
parameters:
  recorder: { type: string, description: Its name }
  faults: { type: list, of: string, description: "The faults, as audit-state reports them" }
  bucket: { type: string, description: The bucket for a new delivery channel }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: channel                           # first, since no recorder starts without one
    title: Recreate the delivery channel for the bucket ${params.bucket}
    when: '"channel-deleted" in params.faults'
    action: aws.call
    with: { service: config, operation: PutDeliveryChannel,
            params: { deliveryChannel: { name: default, s3BucketName: "${params.bucket}" } } }
    undo: { none: Recording is never turned off again. }
  - id: record
    title: Start the recorder
    when: '"recorder-stopped" in params.faults'
    action: aws.call
    with: { service: config, operation: StartConfigurationRecorder,
            params: { configurationRecorderName: "${params.recorder}" } }
    undo: { none: Recording is never turned off again. }
