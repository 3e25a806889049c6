block: snapshot-state
title: Read a VolumeSnapshot or a snapshot of EBS
parameters:
  namespace: { type: name, description: Namespace of a VolumeSnapshot }
  snapshot: { type: name, description: "Its name, or snap-ID" }
steps:
  - set: { ebs: 'params.snapshot.matches("^snap-[0-9a-f]{8,17}$")' }
  - id: inCluster
    when: "!vars.ebs"
    action: kubernetes.get
    with: { apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, namespace: "${params.namespace}", name: "${params.snapshot}" }
    keep:
      ready: result.?status.?readyToUse.orValue(false) == true
      at: string(result.?status.?creationTime.orValue(""))
      bytes: int(quantity(string(result.?status.?restoreSize.orValue("0"))))
      of: string(result.?spec.?source.?persistentVolumeClaimName.orValue(""))
  - id: inEbs
    when: vars.ebs
    action: aws.call
    with: { service: ec2, operation: DescribeSnapshots, params: { snapshotIds: ["${params.snapshot}"] } }
    keep:
      ready: result.snapshots.exists(s, s.state == "completed" && s.storageTier != "archive")
      at: result.snapshots.map(s, string(s.startTime)).join("")
      bytes: sum(result.snapshots.map(s, s.volumeSize)) * 1073741824
      of: result.snapshots.map(s, s.volumeId).join("")
outputs:
  ebs: vars.ebs
  ready: steps.inCluster.ready.orValue(steps.inEbs.ready.orValue(false))
  at: steps.inCluster.at.orValue(steps.inEbs.at.orValue(""))
  bytes: steps.inCluster.bytes.orValue(steps.inEbs.bytes.orValue(0))
  of: steps.inCluster.of.orValue(steps.inEbs.of.orValue(""))
