runbook: efs-restore-from-backup
story:
  en: A cleanup script has deleted the product pictures on EFS.
  ja: 削除スクリプトが EFS 上の商品画像を消してしまいました。
aws:                                      # moto restores no backup
  resources:
    points:
      fsap-0000000a: { AccessPointId: fsap-0000000a, FileSystemId: fs-0123abcd, RootDirectory: { Path: /media }, PosixUser: { Uid: 1000, Gid: 1000 } }
    vaults:
      automatic:                          # it denies restores until its first policy is replaced
        Edited: false
        Policy: '{"Statement":[{"Effect":"Deny","Principal":{"AWS":"*"},"Action":["backup:DeleteRecoveryPoint","backup:StartRestoreJob"],"Resource":"*"}]}'
  answers:
    - operation: efs:DescribeFileSystems
      answer: { FileSystems: [{ FileSystemArn: "arn:aws:elasticfilesystem:ap-northeast-1:123456789012:file-system/fs-0123abcd" }] }
    - { operation: "efs:DescribeAccessPoints", resource: "points/${request.AccessPointId}", answer: { AccessPoints: ["${resource}"] } }
    - { operation: "efs:DescribeAccessPoints", when: { FileSystemId: fs-0123abcd }, answer: { AccessPoints: "${resources.points}" } }
    - operation: efs:CreateAccessPoint
      create: points/fsap-0000000b
      set: { AccessPointId: fsap-0000000b, LifeCycleState: available, ClientToken: "${request.ClientToken}",
             RootDirectory: "${request.RootDirectory}", PosixUser: "${request.PosixUser}" }
      answer: { AccessPointId: fsap-0000000b }
    - operation: backup:ListRecoveryPointsByResource
      answer:
        RecoveryPoints:
          - { RecoveryPointArn: "arn:aws:backup:ap-northeast-1:123456789012:recovery-point:1", Status: COMPLETED, CreationDate: "2026-01-05T05:00:00Z",
              BackupVaultName: aws/efs/automatic-backup-vault }
    - operation: backup:GetBackupVaultAccessPolicy
      when: { BackupVaultName: aws/efs/automatic-backup-vault }
      resource: vaults/automatic
      answer: { Policy: "${resource.Policy}" }
    - { operation: "backup:PutBackupVaultAccessPolicy", resource: vaults/automatic, set: { Policy: "${request.Policy}", Edited: true } }
    - { operation: "backup:StartRestoreJob", resource: vaults/automatic, while: { Edited: false }, error: AccessDeniedException, status: 403,
        message: Insufficient privileges to perform this action. }
    - operation: backup:StartRestoreJob
      when: { Metadata: { newFileSystem: "false", ItemsToRestore: '["/media"]' } }
      answer: { RestoreJobId: restore-1 }
    - { operation: "backup:DescribeRestoreJob", answer: { Status: COMPLETED } }
watch:
  apps: /apis/apps/v1/namespaces/pictures-$ROUND/deployments
  claim: /api/v1/namespaces/pictures-$ROUND/persistentvolumeclaims/media
  volumes: /api/v1/persistentvolumes
  point: { resource: points/fsap-0000000b }
arrange:
  - operation: backup:PutBackupVaultAccessPolicy
    with:
      BackupVaultName: aws/efs/automatic-backup-vault
      Policy: '{"Statement":[{"Effect":"Deny","Principal":{"AWS":"*"},"Action":["backup:DeleteRecoveryPoint"],"Resource":"*"}]}'
  - apply:
      apiVersion: v1
      kind: PersistentVolume
      metadata: { name: pictures-$ROUND }
      spec: { storageClassName: efs, accessModes: [ReadWriteMany], capacity: { storage: 5Gi }, mountOptions: [tls],
              csi: { driver: efs.csi.aws.com, volumeHandle: "fs-0123abcd::fsap-0000000a" } }
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: { namespace: pictures-$ROUND, name: media }
      spec: { storageClassName: efs, volumeName: pictures-$ROUND, accessModes: [ReadWriteMany], resources: { requests: { storage: 5Gi } } }
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: { namespace: pictures-$ROUND, name: web }
      spec:
        replicas: 2
        selector: { matchLabels: { app: web } }
        template:
          metadata: { labels: { app: web } }
          spec:
            terminationGracePeriodSeconds: 1
            containers:
              - { name: app, image: "registry.example/api:1.7" }
            volumes: [{ name: media, persistentVolumeClaim: { claimName: media } }]
  - await: vars.apps.items.all(d, d.status.?readyReplicas.orValue(0) == d.spec.replicas)
pages:
  /pictures: 'vars.claim.spec.volumeName.startsWith("restored-") ? 200 : 404'
params: { namespace: pictures-$ROUND, claim: media, time: "2026-01-05T08:00:00Z", appUrl: $WEB/pictures }
finding: ["fs-0123abcd:/media"]
forms:
  checked: { folder: /aws-backup-restore_2026-01-05T09-10-46-704373367Z/media }
kill-at: backup:StartRestoreJob
repeats: [patch deployments/scale, patch deployments]
recovered:
  - vars.volumes.items.exists(v, v.metadata.name == vars.claim.spec.volumeName && v.spec.csi.volumeHandle == "fs-0123abcd::fsap-0000000b")
  - vars.point.PosixUser.Uid == 1000 && vars.apps.items[0].status.readyReplicas == 2
undo:
  at: delete persistentvolumeclaims
  restores: ['vars.claim.?spec.?volumeName.orValue("")', "vars.apps.items[0].spec.replicas"]
