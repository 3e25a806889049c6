runbook: s3-object-recover
title: Restore deleted or overwritten S3 objects
category: storage
owner: "@platform-sre"
summary: >-
  Counts what was deleted or written under a prefix since a point in time. After two approvals, it restores the versions
  from that time, which also overwrites good writes made since. No version is deleted, and new objects stay. The bucket
  must be in the target's region. Stopping the cause, lifecycle rules, archived versions and buckets without versioning
  need manual work.
symptoms:
  - files in a bucket were deleted by mistake
  - S3 objects were overwritten
  - ransomware encrypted a bucket
target: account
max-duration: 24h                         # waits, holds and waiting for responders do not count
lock: bucket/${params.bucket}
premise:                                  # checked again after approval; if false, the run ends
  - bucket-versioned: { bucket: "${params.bucket}" }
parameters:
  bucket: { type: string, pattern: "[a-z0-9][-a-z0-9.]{1,61}[a-z0-9]", description: Its name }
  prefix: { type: string, default: "", description: The key prefix }
  wholeBucket: { type: bool, default: false, description: Set the whole bucket back if there is no prefix }
  time: { type: timestamp, description: A time at which the objects were still intact }
  atMost: { type: int, default: 1000, min: 1, max: 50000, description: Refuse if more objects are affected }
triggers:
  - source: guardduty                     # GuardDuty sees it some minutes after it began
    when: >-
      has(alert.labels.bucket) && alert.name in
      ["Impact:S3/AnomalousBehavior.Delete", "Impact:S3/AnomalousBehavior.Write", "Impact:S3/MaliciousIPCaller"]
    target: ${alert.account}
    with:
      bucket: ${alert.labels.bucket}
      time: ${timestamp(string(alert.detail.service.eventFirstSeen)) - duration("15m")}
    start: propose

preflight:
  - assert: params.time < run.started
    message: '"time" is ${params.time}, which is not in the past. Check its time zone.'
  - { id: kept, run: bucket-history, with: { bucket: "${params.bucket}" } }
  - when: "!steps.kept.versioned"
    finish:
      outcome: handed-over
      message: >-
        Versioning of ${params.bucket} is off or suspended. If it is suspended, enable it and start again. Otherwise S3
        has no earlier versions: check AWS Backup and replicas.
  - id: listing
    title: What was deleted or written since then
    action: aws.call
    with: { service: s3, operation: ListObjectVersions, limit: 2000,
            params: { bucket: "${params.bucket}", prefix: "${params.prefix}" } }
    evidence: The first versions before the recovery
    keep:
      deleted: size(result.deleteMarkers.filter(m, m.isLatest && m.lastModified > params.time))
      written: size(result.versions.filter(v, v.isLatest && v.lastModified > params.time))
      more: result.truncated

decide:
  - when: steps.listing.deleted + steps.listing.written == 0 && !steps.listing.more
    finish:
      outcome: no-action
      message: >-
        Nothing in s3://${params.bucket}/${params.prefix} was deleted or written after ${params.time}. Try an earlier
        time. Versions that were deleted by their id leave no trace here: check AWS Backup and replicas.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Restore the objects of ${params.bucket}
      finding:
        object: s3://${params.bucket}/${params.prefix}
        cause: >-
          Since ${params.time}, ${counted(steps.listing.deleted, "object was", "objects were")} deleted in
          s3://${params.bucket}/${params.prefix} and ${steps.listing.written} written${steps.listing.more ? ", among the first 2,000
          versions alone" : ""}.
        evidence:
          - >-
            ${steps.kept.expiry > 0 ? "A lifecycle rule deletes old versions after " + string(steps.kept.expiry) + " days."
            : "No lifecycle rule deletes old versions."}
        advice: >-
          It would bring the versions of that time back. Check who did it, and stop them first, such as with
          compromised-identity-contain.
  - id: chosen
    assert: params.prefix != "" || params.wholeBucket
    message: This would overwrite the good writes in all of ${params.bucket}. Specify "prefix", or wholeBucket=true.

act:
  - id: restore                           # an undo puts the overwritten versions on top again, when a responder orders it
    title: Restore the versions of ${params.time}
    gate: >-
      Restore s3://${params.bucket}/${params.prefix} to ${params.time}? Since then at least ${counted(steps.listing.deleted, "object was",
      "objects were")} deleted and ${steps.listing.written} written. Good writes are overwritten too, and stay as old versions. Approve only
      if whatever did the damage has been stopped.
    action: aws.s3.restore-versions
    with: { bucket: "${params.bucket}", prefix: "${params.prefix}", time: "${params.time}", atMost: "${params.atMost}",
            incident: "restore-${int(run.started)}" }
    evidence: What the recovery did

verify:
  - assert: steps.restore.ok
    on-failure: hold
    message: >-
      ${counted(steps.restore.done, "object is back", "objects are back")}, and ${counted(steps.restore.failed, "is", "are")} not:
      ${steps.restore.failures.map(key, key + " (" + steps.restore.failures[key] + ")").join(", ")}.
      InvalidObjectState means archived: fetch that version from its archive, and retry.
  - finish:
      outcome: done
      message: >-
        ${counted(steps.restore.done, "object is as it was", "objects are as they were")} at ${params.time}. ${counted(steps.restore.newer,
        "newer one stays", "newer ones stay")}: check them, and clear caches such as CloudFront.
