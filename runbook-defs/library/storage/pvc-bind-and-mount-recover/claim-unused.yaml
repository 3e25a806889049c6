guard: claim-unused
title: EC2 says that no instance has the volume
parameters:
  volume: { type: string, description: Name of the PersistentVolume }
steps:
  - { id: volume, action: kubernetes.get, with: { kind: PersistentVolume, name: "${params.volume}" } }
  - { id: ebs, assert: steps.volume.volumeId.startsWith("vol-"), message: EC2 can report attachments only for an EBS volume. }
  - id: disk
    action: aws.call
    with: { service: ec2, operation: DescribeVolumes, params: { volumeIds: ["${steps.volume.volumeId}"] } }
    keep: { users: "flatten(result.volumes.map(v, v.attachments.map(a, a.instanceId)))" }
  - id: free
    assert: size(steps.disk.users) == 0
    message: ${steps.disk.users.join(", ")} still has ${steps.volume.volumeId}, and may write to it. Stop it, and detach the volume.
