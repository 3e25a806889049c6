block: volume-snapshot
title: Take a snapshot of an EBS volume
summary: Its moment is fixed at once, so its end is not waited for. It stays until somebody deletes it.
parameters:
  id: { type: string, description: Id of the EBS volume }
steps:
  - id: take
    title: Take a snapshot
    action: aws.call
    with: { service: ec2, operation: CreateSnapshot, params: { volumeId: "${params.id}", description: "Tasuki ${run.id}" } }
