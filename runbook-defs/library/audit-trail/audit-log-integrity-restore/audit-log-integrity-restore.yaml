runbook: audit-log-integrity-restore
title: Bring deleted or altered logs of CloudTrail back
category: audit-trail
owner: "@platform-sre"
summary: >-
  Looks at one day of one region in the trail's bucket, which has to be in the target's account and region. It finds logs
  and digests that were deleted or written twice and, if two people agree, copies their earlier versions on top. The
  altered versions stay as evidence. It does not check signatures: a person runs the validation of the AWS CLI, and
  records the result. Versions that are gone for good, Object Lock and retention are left to a person.
symptoms:
  - audit logs were deleted or tampered with
  - CloudTrail digest validation fails
  - auditor finds log files missing
target: account
max-duration: 12h                         # waits, holds and waiting for people do not count
lock: bucket/${params.bucket}
premise:                                  # checked again after approval; if false, the run ends
  - bucket-versioned: { bucket: "${params.bucket}" }
parameters:
  bucket: { type: string, pattern: "[a-z0-9][-a-z0-9.]{1,61}[a-z0-9]", description: The bucket of the trail }
  folder: { type: string, pattern: "(.*/)?AWSLogs/.+/CloudTrail/[-a-z0-9]+/[0-9]{4}/[0-9]{2}/[0-9]{2}/",
            description: "The day, as AWSLogs/111122223333/CloudTrail/eu-west-1/2026/01/04/" }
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
  # Look.
  - { id: kept, run: bucket-history, with: { bucket: "${params.bucket}" } }
  - assert: steps.kept.versioned
    message: >-
      ${params.bucket} keeps no versions, so it shows no tampering and nothing can be brought back. Look at replicas, and
      save the event history of CloudTrail, which reaches back 90 days. CloudTrail Lake takes no new customers.
  - set: { digests: 'params.folder.replace("/CloudTrail/", "/CloudTrail-Digest/")' }
  - { id: logs, run: trail-folder-damage, with: { bucket: "${params.bucket}", folder: "${params.folder}" } }
  - { id: signed, run: trail-folder-damage, with: { bucket: "${params.bucket}", folder: "${vars.digests}" } }
  - set: { damaged: steps.logs.damaged + steps.signed.damaged, times: steps.logs.times + steps.signed.times }
  - when: vars.damaged == 0
    finish:
      outcome: handed-over
      message: >-
        None of ${counted(steps.logs.files, "log")} and ${counted(steps.signed.files, "digest")} (a whole day has 24) shows a deletion or a second
        version. A version that was deleted by its id leaves no trace here: run aws cloudtrail validate-logs, and look at replicas.
  - set: { good: min(vars.times) - duration("1s") }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      message: >-
        ${steps.logs.damaged} of ${counted(steps.logs.files, "log")} and ${steps.signed.damaged} of ${counted(steps.signed.files, "digest")} were deleted
        or written again, the first at ${min(vars.times)}. Old versions expire after
        ${steps.kept.expiry > 0 ? string(steps.kept.expiry) + " days" : "no set time"}. It would bring back what they were
        before. Look at who did it, and stop them first with compromised-identity-contain.

  # Change. An undo covers the copies again, on a person's order.
  - id: each
    title: Bring logs and digests back
    gate: >-
      Bring ${counted(vars.damaged, "file")} of s3://${params.bucket}/${params.folder} and its digests back to ${vars.good}?
      No version is deleted. Files that were delivered after that time are not touched, even if they were altered.
    foreach: { in: ["${params.folder}", "${vars.digests}"], as: folder }
    steps:
      - id: restore
        title: Bring ${folder} back
        action: aws.s3.restore-versions
        with: { bucket: "${params.bucket}", prefix: "${folder}", time: "${vars.good}", atMost: 5000,
                incident: "audit-${int(run.started)}" }
        evidence: What the recovery did
      - assert: steps.restore.ok
        message: ${counted(steps.restore.failed, "file")} could not be brought back. If they are archived, fetch them, and retry.
        on-failure: hold

  # Only the signatures prove that nothing is missing.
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
        sign the gap.
  - finish:
      outcome: done
      message: >-
        ${steps.validated.by} has validated the day (${steps.validated.proof}). Look at other days and regions, and at
        Object Lock.
