test: efs-restore-from-backup
given:
  params: { namespace: shop, claim: media, time: "2026-01-05T08:00:00Z" }
  answers:
    old: { metadata: { uid: u1 }, spec: { volumeName: pv-1, accessModes: [ReadWriteMany], resources: { requests: { storage: 5Gi } } } }
    volume: { spec: { capacity: { storage: 5Gi }, accessModes: [ReadWriteMany], csi: { driver: efs.csi.aws.com, volumeHandle: "fs-0123abcd::fsap-0123abcd" } } }
    system: { fileSystems: [{ fileSystemArn: "arn:aws:elasticfilesystem:eu-west-1:111122223333:file-system/fs-0123abcd" }] }
    entry: { accessPoints: [{ rootDirectory: { path: /media } }] }
    backups:
      recoveryPoints:
        - { recoveryPointArn: damaged, status: COMPLETED, creationDate: "2026-01-05T08:30:00Z" }
        - { recoveryPointArn: partial, status: PARTIAL, creationDate: "2026-01-05T07:00:00Z" }
        - { recoveryPointArn: good, backupVaultName: aws/efs/automatic-backup-vault, status: COMPLETED, creationDate: "2026-01-05T05:00:00Z" }
        - { recoveryPointArn: older, backupVaultName: weekly, status: COMPLETED, creationDate: "2026-01-04T05:00:00Z" }
    vault/policy: { error: not-found }
    claim-bound/latest: { phase: Bound }
    job: { restoreJobId: j1 }
    restored: { status: COMPLETED }
    access: { accessPoint: fsap-0456abcd }
    users: { workloads: [Deployment/web, StatefulSet/index] }
    app: { desired: 2 }
    policy: {}
    unused: {}
    kubernetes.delete: { gone: true }
    create: { uid: u2 }
    kubernetes.workload-health: { done: true, available: 2 }
cases:
  - name: diagnose names the last complete backup before the damage
    mode: diagnose
    expect: { outcome: done, ran: [], message: "fs-0123abcd:/media. It would restore the backup of 2026-01-05T05:00:00Z" }
  - name: the folder of an access point is restored, switched to and tested
    params: { appUrl: "https://shop.example/media" }
    answers: { page: { ok: true } }
    responders:
      - { at: job, by: hanako, approve: true }
      - { at: job, by: taro, approve: true }
      - { at: checked, by: jiro, answer: { folder: /aws-backup-restore_1/media } }
      - { at: access, by: hanako, approve: true }
      - { at: switch/move, by: hanako, approve: true }
      - { at: switch/move, by: taro, approve: true }
    expect:
      outcome: done
      verified: true
      ran: [job, access, switch/fresh, switch/stop.0/down/deployment, switch/stop.1/down/statefulSet, switch/swap/retain, switch/swap/remove,
            switch/swap/create, switch/start.0/up/deployment, switch/start.1/up/statefulSet]
      inputs:
        job: { params: { recoveryPointArn: good, metadata: { newFileSystem: "false", ItemsToRestore: '["/media"]' } } }
        switch/fresh: { manifest: { spec: { csi: { volumeHandle: "fs-0123abcd::fsap-0456abcd" } } } }
  - name: a whole file system gets a path and no access point
    answers:
      volume: { spec: { capacity: { storage: 5Gi }, accessModes: [ReadWriteMany], csi: { driver: efs.csi.aws.com, volumeHandle: "fs-0123abcd" } } }
    responders:
      - { at: job, by: hanako, approve: true }
      - { at: job, by: taro, approve: true }
      - { at: checked, by: jiro, answer: { folder: /aws-backup-restore_1 } }
      - { at: switch/move, by: hanako, approve: true }
      - { at: switch/move, by: taro, approve: true }
    expect:
      outcome: done
      verified: false
      inputs: { switch/fresh: { manifest: { spec: { csi: { volumeHandle: "fs-0123abcd:/aws-backup-restore_1" } } } } }
  - name: an application that fails gets its old volume back
    params: { folder: /aws-backup-restore_1/media, appUrl: "https://shop.example/media" }
    answers: { page: { status: 500 } }
    responders:
      - { at: access, by: hanako, approve: true }
      - { at: switch/move, by: hanako, approve: true }
      - { at: switch/move, by: taro, approve: true }
      - { at: application/page, by: taro, choose: undo, reason: it did not help }
    expect: { outcome: failed, states: { copy: skipped }, inputs: { switch/swap/remove/undo/rebind: { manifest: { spec: { volumeName: pv-1 } } } } }
  - name: a restore that fails switches nothing
    answers: { restored: { status: FAILED } }
    responders:
      - { at: job, by: hanako, approve: true }
      - { at: job, by: taro, approve: true }
      - { at: restored, by: taro, choose: undo, reason: it did not help }
    expect: { outcome: failed, ran: [job] }
  - name: a Job that uses the claim holds the switch
    params: { folder: /aws-backup-restore_1/media }
    answers: { users: { others: [Job/resize] } }
    responders:
      - { at: access, by: hanako, approve: true }
      - { at: switch/stoppable, by: taro, choose: undo, reason: it did not help }
    expect: { outcome: failed, ran: [access] }
  - name: a workload of Argo CD is not stopped
    params: { folder: /aws-backup-restore_1/media }
    answers: { app: { managedBy: { tool: argocd } } }
    responders:
      - { at: access, by: hanako, approve: true }
    expect: { outcome: refused, ran: [access] }
  - name: the first policy of the vault of automatic backups is reported before any approval
    answers:
      vault/policy:
        policy: >-
          {"Version": "2012-10-17", "Statement": [{"Effect": "Deny", "Principal": {"AWS": "*"}, "Resource": "*",
          "Action": ["backup:DeleteBackupVault", "backup:DeleteBackupVaultAccessPolicy", "backup:DeleteRecoveryPoint",
          "backup:StartCopyJob", "backup:StartRestoreJob", "backup:UpdateRecoveryPointLifecycle"]}]}
    expect: { outcome: refused, ran: [], message: "aws/efs/automatic-backup-vault denies backup:StartRestoreJob to everyone" }
  - name: a policy that cannot be read is a warning
    mode: diagnose
    answers: { vault/policy: { error: denied } }
    expect: { outcome: done, message: could not be read }
  - name: without an earlier backup nothing is restored
    params: { time: "2026-01-01T00:00:00Z" }
    expect: { outcome: refused, ran: [] }
  - name: a volume of EBS is refused
    answers:
      volume: { spec: { capacity: { storage: 5Gi }, accessModes: [ReadWriteMany], csi: { driver: ebs.csi.aws.com, volumeHandle: "vol-1" } } }
    expect: { outcome: refused, message: pvc-restore-from-backup }
  - name: the claim loses its volume before approval
    answers: { claim-bound/latest: [{ phase: Bound }, { phase: Lost }] }
    responders:
      - { at: job, by: hanako, approve: true }
      - { at: job, by: taro, approve: true }
    expect: { outcome: no-action, ran: [] }
