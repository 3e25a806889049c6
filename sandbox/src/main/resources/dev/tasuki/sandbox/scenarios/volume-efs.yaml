runbook: volume-capacity-iops-recover
story:
  en: The shared file system has used up its burst credits.
  ja: 共有ファイルシステムのバーストクレジットが尽きました。
aws:
  resources:
    systems:
      fs-0123456789abcdef0: { ThroughputMode: bursting, PerformanceMode: generalPurpose, LifeCycleState: available }
  answers:
    - { operation: "efs:DescribeFileSystems", resource: "systems/${request.FileSystemId}", answer: { FileSystems: ["${resource}"] } }
    - { operation: "efs:UpdateFileSystem", resource: "systems/${request.FileSystemId}", set: { ThroughputMode: "${request.ThroughputMode}" }, answer: {} }
watch:
  system: { resource: systems/fs-0123456789abcdef0 }
arrange:
  - apply:
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: media-$ROUND }
      spec:
        storageClassName: efs
        accessModes: [ReadWriteMany]
        capacity: { storage: 5Gi }
        claimRef: { namespace: media-$ROUND, name: files }
        csi: { driver: efs.csi.aws.com, volumeHandle: "fs-0123456789abcdef0::fsap-$ROUND" }
      status: { phase: Bound }
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { namespace: media-$ROUND, name: files }
      spec: { storageClassName: efs, volumeName: media-$ROUND, accessModes: [ReadWriteMany], resources: { requests: { storage: 5Gi } } }
      status: { phase: Bound, capacity: { storage: 5Gi } }
params: { volume: media-$ROUND/files, need: speed }
finding: [depends on burst credits]
kill-at: efs:UpdateFileSystem
repeats: ["efs:UpdateFileSystem"]
outcome: unverified                       # no metric here shows the harm
recovered: ['vars.system.ThroughputMode == "elastic"']
undo:
  at: efs:UpdateFileSystem
  restores: [vars.system]
