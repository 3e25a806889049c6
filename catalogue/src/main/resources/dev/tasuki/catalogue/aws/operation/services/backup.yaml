DescribeBackupJob:
  takes:
    backupJobId: { text: The job., example: "2f0b7a4e-6a0e-4f0e-9c0e-2f4f6d1f1c11" }
  answers:
    state: { text: "CREATED, PENDING, RUNNING, ABORTING, ABORTED, COMPLETED, FAILED, EXPIRED or PARTIAL.", example: COMPLETED }
    percentDone: { text: How far it is., example: "100.0" }
    recoveryPointArn: { text: What can be restored; empty until it is done., example: "arn:aws:backup:eu-west-1:111122223333:recovery-point:x" }
    statusMessage: { text: What went wrong; empty if nothing did., example: Access denied }
ListRecoveryPointsByResource:
  takes:
    resourceArn: { text: What was backed up., example: "arn:aws:eks:eu-west-1:111122223333:cluster/prod-a" }
  answers:
    recoveryPoints: { records: "What can be restored, newest first." }
    recoveryPoints.recoveryPointArn: { text: Its ARN., example: "arn:aws:backup:eu-west-1:111122223333:recovery-point:x" }
    recoveryPoints.status: { text: "COMPLETED, PARTIAL, DELETING or EXPIRED.", example: COMPLETED }
    recoveryPoints.backupVaultName: { text: The vault it is in., example: prod }
    recoveryPoints.creationDate: { moment: When it was made. }
StartBackupJob:
  takes:
    backupVaultName: { text: The vault., example: prod }
    resourceArn: { text: What to back up., example: "arn:aws:eks:eu-west-1:111122223333:cluster/prod-a" }
    iamRoleArn: { text: The role that does it., example: "arn:aws:iam::111122223333:role/backup" }
  answers:
    backupJobId: { text: The job; DescribeBackupJob follows it., example: "2f0b7a4e-6a0e-4f0e-9c0e-2f4f6d1f1c11" }
