block: recorder-repair
title: Give AWS Config its delivery channel back, and start its recorder
parameters:
  recorder: { type: string, description: Its name }
  faults: { type: list, of: string, description: As audit-state names them }
  bucket: { type: string, description: Where a new channel delivers }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: channel                           # first, since no recorder starts without one
    title: Make the delivery channel anew, to the bucket ${params.bucket}
    when: '"channel-deleted" in params.faults'
    action: aws.call
    with: { service: config, operation: PutDeliveryChannel, region: "${params.region}",
            params: { deliveryChannel: { name: default, s3BucketName: "${params.bucket}" } } }
    undo: { none: Recording is never turned off again. }
  - id: record
    title: Start the recorder
    when: '"recorder-stopped" in params.faults'
    action: aws.call
    with: { service: config, operation: StartConfigurationRecorder, region: "${params.region}",
            params: { configurationRecorderName: "${params.recorder}" } }
    undo: { none: Recording is never turned off again. }
