runbook: efs-restore-from-backup
title: Restore a claim on EFS from AWS Backup, and switch to it
category: storage
owner: "@platform-sre"
summary: >-
  After approval, AWS Backup restores the claim's files into a new folder of the same file system, and overwrites nothing. You check
  them and enter the folder's path, since AWS does not report it. After further approvals, it copies the claim's access point for that
  folder, stops the Deployments and StatefulSets that use the claim, switches the claim, and starts them. With "appUrl" it ends by testing
  the application. The old files stay, and an undo returns to them. The new claim has none of the old one's labels and annotations.
  A deleted file system, its other clients, policies that name the access point, and pods of finished Jobs that keep the claim need manual work.
  The vault of EFS's automatic backups denies restores until you edit its access policy. The run checks that before it asks for approval.
symptoms: [files on EFS were deleted or encrypted, restore a shared file system from AWS Backup]
target: cluster
max-duration: 24h
lock: claim/${params.namespace}/${params.claim}
premise:                                  # checked again after approval; if false, the run ends
  - claim-bound: { namespace: "${params.namespace}", claim: "${params.claim}" }
parameters:
  namespace: { type: name, description: Its namespace }
  claim: { type: name, description: The PersistentVolumeClaim }
  time: { type: timestamp, description: A time just before the damage; the last backup before it is restored }
  role: { type: arn, optional: true, description: The role that AWS Backup restores with; by default AWSBackupDefaultServiceRole }
  folder: { type: string, optional: true, pattern: "(/[-\\w][-\\w.]*){1,4}", max: 100,
            description: "The path of files that are restored already, to skip the restore" }
  paused: { type: bool, default: false, description: You have paused the GitOps tool or operator that manages the workloads }
  appUrl: { type: url, optional: true, description: A page of the application that reads the files; it must answer at the end }

preflight:
  - { id: files, run: efs-claim-state, with: { namespace: "${params.namespace}", claim: "${params.claim}" } }
  - id: backups
    action: aws.call
    with: { service: backup, operation: ListRecoveryPointsByResource, complete: true, limit: 1000, params: { resourceArn: "${steps.files.arn}" } }
    evidence: The backups of the file system
    keep:                                 # TIME ARN
      last: >-
        max([""] + result.recoveryPoints.filter(p, p.status == "COMPLETED" && p.creationDate <= params.time)
        .map(p, string(p.creationDate) + " " + p.recoveryPointArn))
      vault: >-
        max(["0|"] + result.recoveryPoints.filter(p, p.status == "COMPLETED" && p.creationDate <= params.time)
        .map(p, string(p.creationDate) + " " + p.recoveryPointArn + "|" + p.backupVaultName)).split("|")[1]
  - id: vault
    when: steps.backups.last != "" && !params.folder.hasValue()
    action: aws.backup.restore-access
    with: { vault: "${steps.backups.vault}", recoveryPoint: '${steps.backups.last.split(" ")[1]}' }
    keep: { denied: result.access == "denied", en: result.advice.en, ja: result.advice.ja }

decide:
  - id: backedUp
    assert: steps.backups.last != "" || params.folder.hasValue()
    message: AWS Backup has no complete backup of ${steps.files.fileSystem} from before ${params.time}. Check other regions and accounts.
  - id: restorable
    title: The vault does not deny the restore
    assert: "!steps.vault.denied.orValue(false)"
    message: AWS Backup would refuse the restore. ${steps.vault.en.orValue("")}
  - set:
      taken: steps.backups.last.split(" ")[0]
      place: steps.files.fileSystem + ":" + listed(steps.files.path, "/")
      role: params.role.orValue("arn:" + steps.files.arn.split(":")[1] + ":iam::" + target.id + ":role/service-role/AWSBackupDefaultServiceRole")
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      message: >-
        ${params.claim} is ${vars.place}. It would restore the backup of ${vars.taken} beside it. A backup takes a while, so check that
        it ended before the damage began. ${steps.vault.en.orValue("")}

act:
  - id: copy
    title: Restore the files into a new folder
    when: "!params.folder.hasValue()"
    steps:
      - id: job
        title: Start the restore
        gate: >-
          Restore ${vars.place} as of ${vars.taken} into a new folder of that file system? Nothing is overwritten. It can take hours, and
          you pay for the copy until you delete it. ${steps.vault.en.orValue("")}
        action: aws.call
        with:
          service: backup
          operation: StartRestoreJob
          params:
            recoveryPointArn: ${steps.backups.last.split(" ")[1]}
            iamRoleArn: ${vars.role}
            resourceType: EFS
            metadata: >-
              ${{"file-system-id": steps.files.fileSystem, "newFileSystem": "false",
              ?"ItemsToRestore": steps.files.path == "" ? optional.none() : optional.of(toJson([steps.files.path]))}}
        undo: { none: The folder stays until someone deletes it. }
      - id: restored
        title: The restore is complete
        action: aws.call
        with: { service: backup, operation: DescribeRestoreJob, params: { restoreJobId: "${steps.job.restoreJobId}" } }
        keep: { status: result.status, why: result.statusMessage }
        until: result.status == "COMPLETED"
        status: the restore is ${result.status}
        give-up: { when: 'result.status in ["FAILED", "ABORTED"]', message: "The restore is ${result.status}. ${result.why}" }
        retry-from: job
        every: 2m
        within: 20h
      - id: checked
        ask:
          who: ["@owner"]
          text: >-
            Mount the root of ${steps.files.fileSystem}, and check the files in the newest /aws-backup-restore_TIME${steps.files.path}.
            If only some are needed, copy them back and abort this run. If the path has more than 100 characters or four levels,
            which no access point takes, move the folder to a shorter one.
          checklist:
            - The folder has the files, without the damage.
          fields:
            folder: { type: string, pattern: "(/[-\\w][-\\w.]*){1,4}", max: 100, description: The whole path of that folder }
          within: 12h
  - set: { folder: 'params.folder.orValue(steps.checked.folder.orValue(""))' }
  - id: access
    title: Create an access point for the folder
    when: steps.files.accessPoint != ""
    gate: Create an access point like ${steps.files.accessPoint} for ${vars.folder}? No pod uses it yet.
    action: aws.efs.copy-access-point
    with: { accessPoint: "${steps.files.accessPoint}", path: "${vars.folder}" }
  - id: switch
    run: efs-claim-switch
    with: { namespace: "${params.namespace}", claim: "${params.claim}", paused: "${params.paused}",
            handle: '${steps.files.fileSystem}:${steps.access.accessPoint.optMap(id, ":" + id).orValue(vars.folder)}' }

verify:
  - { id: application, when: params.appUrl.hasValue(), run: application-connects, with: { url: "${params.appUrl.value()}" } }
  - id: switched
    finish:
      outcome: done
      verified: ${params.appUrl.hasValue()}
      message: >-
        ${params.claim} is now ${vars.folder}. ${params.appUrl.hasValue() ? "The application answers." : "The application was not tested."}
        Keep ${vars.place} for three days at least: it has the later writes.
