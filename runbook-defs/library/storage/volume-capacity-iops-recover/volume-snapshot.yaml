block: volume-snapshot
title: Take a snapshot of an EBS volume
summary: >-
  The point in time is fixed at once, so the run does not wait for completion. The snapshot stays until someone deletes
  it.
parameters:
  id: { type: string, description: Id of the EBS volume }
steps:
  - id: take
    title: Take a snapshot
    action: aws.call
    with: { service: ec2, operation: CreateSnapshot, params: { volumeId: "${params.id}", description: "Tasuki ${run.id}" } }
