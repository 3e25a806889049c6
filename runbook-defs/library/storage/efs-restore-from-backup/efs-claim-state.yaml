block: efs-claim-state
title: Read the claim, and where its files are on EFS
parameters:
  namespace: { type: name, description: Its namespace }
  claim: { type: name, description: Its name }
steps:
  - id: old
    action: kubernetes.get
    with: { apiVersion: v1, kind: PersistentVolumeClaim, namespace: "${params.namespace}", name: "${params.claim}" }
    evidence: The claim before the restore
    keep:
      uid: string(result.metadata.uid)
      volume: string(result.spec.?volumeName.orValue(""))
      bytes: int(quantity(string(result.spec.resources.requests.storage)))
      like: >-
        [string(result.spec.?storageClassName.orValue("")), "Filesystem", string(result.spec.resources.requests.storage),
        result.spec.accessModes.map(m, string(m)).join(",")].join(" ")
  - { id: bound, assert: steps.old.volume != "", message: "${params.claim} has no volume." }
  - id: volume
    action: kubernetes.get
    with: { apiVersion: v1, kind: PersistentVolume, name: "${steps.old.volume}" }
    keep:                                 # FILE-SYSTEM:PATH:ACCESS-POINT, of which the last two may be missing
      handle: '(string(result.spec.?csi.?volumeHandle.orValue("")) + "::").replace("efs:fs-", "fs-").split(":")'
      options: result.spec.?mountOptions.orValue([]).map(option, string(option))
      spec: result.spec
  - id: onEfs
    assert: steps.volume.spec.?csi.?driver.orValue("") == "efs.csi.aws.com" && !steps.volume.options.exists(o, o.startsWith("accesspoint="))
    message: >-
      ${params.claim} is not a volume of the EFS CSI driver, or names its access point in a mount option. For EBS, use pvc-restore-from-backup.
  - id: system
    action: aws.call
    with: { service: efs, operation: DescribeFileSystems, params: { fileSystemId: "${steps.volume.handle[0]}" } }
    keep: { arn: "result.fileSystems[0].fileSystemArn" }
  - id: entry
    when: steps.volume.handle[2] != ""
    action: aws.call
    with: { service: efs, operation: DescribeAccessPoints, params: { accessPointId: "${steps.volume.handle[2]}" } }
    keep: { path: "result.accessPoints[0].rootDirectory.path" }
outputs:
  claim: steps.old
  spec: steps.volume.spec
  fileSystem: steps.volume.handle[0]
  arn: steps.system.arn
  accessPoint: steps.volume.handle[2]
  path: '(steps.entry.path.orValue("") + "/" + steps.volume.handle[1]).split("/").filter(part, part != "").map(part, "/" + part).join("")'
