runbook: audit-log-integrity-restore
title: Restore deleted or altered CloudTrail logs
category: audit-trail
owner: "@platform-sre"
summary: >-
  Checks one day of one region in the trail's bucket, which must be in the target's account and region. It verifies the chain of
  digests, their signatures and each log, names gaps and altered files, and compares the bucket's lifecycle rules with the limit
  retentionDays. After two approvals, it restores the earlier versions of files that were deleted or overwritten, and verifies
  again. The altered versions are kept as evidence. If it cannot verify, you run the AWS CLI's validation and record the result.
  Permanently deleted versions, Object Lock and a change of the retention need manual work.
symptoms:
  - audit logs were deleted or tampered with
  - CloudTrail digest validation fails
  - auditor finds log files missing
target: account
max-duration: 12h                         # waits, holds and waiting for responders do not count
lock: bucket/${params.bucket}
premise:                                  # checked again after approval; if false, the run ends
  - bucket-versioned: { bucket: "${params.bucket}" }
parameters:
  bucket: { type: string, pattern: "[a-z0-9][-a-z0-9.]{1,61}[a-z0-9]", description: The bucket of the trail }
  folder: { type: string, pattern: "(.*/)?AWSLogs/.+/CloudTrail/[-a-z0-9]+/[0-9]{4}/[0-9]{2}/[0-9]{2}/",
            description: "The day, as AWSLogs/111122223333/CloudTrail/eu-west-1/2026/01/04/" }
limits:
  retentionDays: { type: int, default: 0, min: 0, max: 36500, description: How many days audit logs must be kept; 0 if that is not stated }
triggers:
  - source: eventbridge                   # the bucket has to send its events to EventBridge; not what expires
    when: >-
      alert.name == "Object Deleted" && alert.detail.reason == "DeleteObject"
      && alert.detail.object.key.matches("AWSLogs/.+/CloudTrail(-Digest)?/[-a-z0-9]+/[0-9]{4}/")
    target: ${alert.account}
    with:
      bucket: ${alert.detail.bucket.name}
      folder: >-
        ${[string(alert.detail.object.key)].map(key, key.substring(0, key.lastIndexOf("/") + 1))[0]
        .replace("/CloudTrail-Digest/", "/CloudTrail/")}
    start: propose

steps:
  # Diagnose.
  - id: signatures
    action: aws.audit.verify
    with: { bucket: "${params.bucket}", folder: "${params.folder}", retentionDays: "${limits.retentionDays}" }
    evidence: The check of the signatures
    on-failure: continue
  - set:
      checked: >-
        translated(steps.signatures.hasValue() ? steps.signatures.summary.value().en + " " + steps.signatures.retention.value().en
        : fill("The signatures could not be checked ({0}).", failure.signatures))
  - id: expiresEarly
    when: steps.signatures.verdict.orValue("") == "valid" && steps.signatures.expiresEarly.orValue(false)
    finish: { outcome: handed-over, message: "${vars.checked.en} Correct that rule." }
  - id: intact
    when: steps.signatures.verdict.orValue("") == "valid"
    finish: { outcome: no-action, message: "${vars.checked.en}" }
  - { id: kept, run: bucket-history, with: { bucket: "${params.bucket}" } }
  - assert: steps.kept.versioned
    message: >-
      ${vars.checked.en} ${params.bucket} is not versioned, so nothing can be restored. Check replicas, and
      save the event history of CloudTrail, which covers 90 days. CloudTrail Lake takes no new customers.
  - set: { digests: 'params.folder.replace("/CloudTrail/", "/CloudTrail-Digest/")' }
  - { id: logs, run: trail-folder-damage, with: { bucket: "${params.bucket}", folder: "${params.folder}" } }
  - { id: signed, run: trail-folder-damage, with: { bucket: "${params.bucket}", folder: "${vars.digests}" } }
  - set: { damaged: steps.logs.damaged + steps.signed.damaged, times: steps.logs.times + steps.signed.times }
  - when: vars.damaged == 0
    finish:
      outcome: handed-over
      message: >-
        None of ${counted(steps.logs.files, "log")} and ${counted(steps.signed.files, "digest")} (a whole day has 24) shows a deletion or a
        second version. A version that was deleted by its id does not show here. ${vars.checked.en} Check replicas, and
        run aws cloudtrail validate-logs for what is not verified.
  - set: { good: min(vars.times) - duration("1s"), gone: steps.logs.gone + steps.signed.gone }
  - id: unrecoverable
    when: vars.gone == vars.damaged
    finish:
      outcome: handed-over
      message: >-
        ${steps.logs.damaged} of ${counted(steps.logs.files, "log")} and ${steps.signed.damaged} of ${counted(steps.signed.files, "digest")}
        were deleted, the first at ${min(vars.times)}. Only their delete markers are left, so they cannot be brought back from this bucket.
        Check replicas and backups, and who did it.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Restore the deleted or altered logs
      finding:
        object: CloudTrail
        cause: >-
          ${steps.logs.damaged} of ${counted(steps.logs.files, "log")} and ${steps.signed.damaged} of
          ${counted(steps.signed.files, "digest")} were deleted or overwritten, the first at ${min(vars.times)}.
        evidence:
          - 'Old versions expire after ${steps.kept.expiry > 0 ? string(steps.kept.expiry) + " days" : "no set time"}.'
          - ${vars.checked.en}
        advice: >-
          It would restore their earlier versions. Check who did it, and stop them first with
          compromised-identity-contain.${vars.gone == 0 ? "" : " No version is left of " + string(vars.gone) + " of them; check
          replicas."}

  # Change. An undo overwrites the copies again, when a responder orders it.
  - id: each
    title: Restore logs and digests
    gate: >-
      Restore ${counted(vars.damaged - vars.gone, "file")} of s3://${params.bucket}/${params.folder} and its digests to ${vars.good}? No
      version is deleted. Files that were delivered after that time are not touched, even if they were altered.
    foreach: { in: "distinct([params.folder, vars.digests])", as: folder }
    steps:
      - id: restore
        title: Restore ${folder}
        action: aws.s3.restore-versions
        with: { bucket: "${params.bucket}", prefix: "${folder}", time: "${vars.good}", atMost: 5000,
                incident: "audit-${int(run.started)}" }
        evidence: What the recovery did
      - assert: steps.restore.ok
        message: ${counted(steps.restore.failed, "file")} could not be restored. If they are archived, retrieve them and retry.
        on-failure: hold

  # Only the signatures prove that nothing is missing.
  - id: again
    action: aws.audit.verify
    with: { bucket: "${params.bucket}", folder: "${params.folder}", retentionDays: "${limits.retentionDays}" }
    evidence: The check of the signatures after the recovery
    on-failure: continue
  - id: proven
    when: steps.again.verdict.orValue("") == "valid"
    finish:
      outcome: done
      verified: true
      message: ${steps.again.summary.value().en} ${steps.again.retention.value().en} Check other days and regions, and Object Lock.
  - id: stillInvalid
    when: steps.again.verdict.orValue("") == "invalid"
    finish:
      outcome: handed-over
      message: ${steps.again.summary.value().en} Take these files from a replica, or have the audit's owner sign off on the gap.
  - id: validated
    ask:
      who: ["@owner"]
      text: Run aws cloudtrail validate-logs for the day of ${params.folder}, and keep its output for the auditors.
      fields:
        valid: { type: bool, description: All digests and logs are valid }
        proof: { type: string, max: 300, description: A ticket or URL with the output }
      within: 24h
  - when: "!steps.validated.valid"
    finish:
      outcome: handed-over
      message: >-
        Some files are still not valid (${steps.validated.proof}). Take them from a replica, or have the audit's owner
        sign off on the gap.
  - finish:
      outcome: done
      message: >-
        ${steps.validated.by} has validated the day (${steps.validated.proof}). Check other days and regions, and Object
        Lock.
