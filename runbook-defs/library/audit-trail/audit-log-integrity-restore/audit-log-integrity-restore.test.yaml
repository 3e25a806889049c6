test: audit-log-integrity-restore
given:
  params: { bucket: trail, folder: AWSLogs/111122223333/CloudTrail/eu-west-1/2026/01/04/ }
  answers:
    versioning: { status: Enabled }
    lifecycle: {}
    logs/versions:
      versions:
        - { key: a, isLatest: true, lastModified: "2026-01-05T08:10:00Z" }
        - { key: a, lastModified: "2026-01-04T01:00:00Z" }
        - { key: b, lastModified: "2026-01-04T02:00:00Z" }
        - { key: c, isLatest: true, lastModified: "2026-01-04T03:00:00Z" }
      deleteMarkers: [ { key: b, isLatest: true, lastModified: "2026-01-05T08:20:00Z" } ]
    signed/versions: {}
    restore: { ok: true }
    aws.audit.verify: { verdict: unsigned }
cases:
  - name: a day whose signatures are valid needs nothing
    answers: { signatures: { verdict: valid } }
    expect: { outcome: no-action, ran: [] }
  - name: valid logs that expire too early are handed over
    answers: { signatures: { verdict: valid, expiresEarly: true, retention: { en: They expire on day 30. } } }
    expect: { outcome: handed-over, ran: [], message: on day 30 }
  - name: a file that left no trace in the bucket is named by its digest
    answers: { logs/versions: {}, signatures: { verdict: invalid, summary: { en: The file a is missing. } } }
    expect: { outcome: handed-over, ran: [], message: The file a is missing }
  - name: signatures that cannot be checked are not called valid
    answers: { logs/versions: {}, signatures: { error: denied } }
    expect: { outcome: handed-over, ran: [], message: could not be checked (denied) }
  - name: a recovery that the signatures prove asks nobody
    answers: { again: { verdict: valid } }
    responders: [ { at: each, by: hanako, approve: true }, { at: each, by: taro, approve: true } ]
    expect: { outcome: done, ran: [each.0/restore, each.1/restore] }
  - name: a recovery that leaves a gap is handed over
    answers: { again: { verdict: invalid } }
    responders: [ { at: each, by: hanako, approve: true }, { at: each, by: taro, approve: true } ]
    expect: { outcome: handed-over, message: sign off on the gap }
  - name: diagnose counts the damage, and says when it began
    mode: diagnose
    expect: { outcome: done, ran: [], message: "2 of 3 logs and 0 of 0 digests were deleted or overwritten, the first at 2026-01-05T08:10:00Z" }
  - name: logs and digests come back, and a responder validates them
    responders:
      - { at: each, by: hanako, approve: true }
      - { at: each, by: taro, approve: true }
      - { at: validated, by: jiro, answer: { valid: true, proof: AUDIT-1 } }
    expect:
      outcome: done
      ran: [each.0/restore, each.1/restore]
      inputs: { each.1/restore: { prefix: AWSLogs/111122223333/CloudTrail-Digest/eu-west-1/2026/01/04/, time: "2026-01-05T08:09:59Z" } }
  - name: what stays invalid is not called done
    responders:
      - { at: each, by: hanako, approve: true }
      - { at: each, by: taro, approve: true }
      - { at: validated, by: jiro, answer: { valid: false, proof: AUDIT-1 } }
    expect: { outcome: handed-over }
  - name: files that fail hold the run, and an undo needs a responder's order
    answers: { restore: { failed: 1 } }
    responders:
      - { at: each, by: hanako, approve: true }
      - { at: each, by: taro, approve: true }
      - { at: each.0/assert-2, by: taro, choose: undo, reason: no help }
      - { at: each.0/restore/undo, by: taro, choose: retry }
    expect: { outcome: failed, undone: [each.0/restore] }
  - name: no trace is no proof
    answers: { logs/versions: {} }
    expect: { outcome: handed-over, ran: [], message: validate-logs }
  - name: versioning is suspended before approval
    answers: { bucket-versioned/versioning: [ { status: Enabled }, { status: Suspended } ] }
    responders: [ { at: each, by: hanako, approve: true }, { at: each, by: taro, approve: true } ]
    expect: { outcome: no-action, ran: [] }
  - name: a deleted digest names its day
    alert:
      source: eventbridge
      name: Object Deleted
      account: "111122223333"
      detail: { reason: DeleteObject, bucket: { name: trail },
                object: { key: AWSLogs/111122223333/CloudTrail-Digest/eu-west-1/2026/01/04/d.json.gz } }
    expect: { starts: { start: propose, params: { folder: AWSLogs/111122223333/CloudTrail/eu-west-1/2026/01/04/ } } }

  - name: a delete marker without a version under it is a deletion that cannot be undone
    params: { bucket: trail-logs, folder: AWSLogs/111122223333/CloudTrail/eu-west-1/2026/01/04/ }
    answers:
      versioning: { status: Enabled }
      lifecycle: {}
      logs/versions:
        versions: [{ key: a.json.gz, isLatest: true, lastModified: now-1d }]
        deleteMarkers: [{ key: b.json.gz, isLatest: true, lastModified: now-1h }]
      signed/versions: {}
    responders: []
    expect: { outcome: handed-over, ran: [], message: 1 of 2 logs and 0 of 0 digests were deleted }

  - name: a digest of which no version is left is named beside a log that can be restored
    mode: diagnose
    params: { bucket: trail-logs, folder: AWSLogs/111122223333/CloudTrail/eu-west-1/2026/01/04/ }
    answers:
      versioning: { status: Enabled }
      lifecycle: {}
      logs/versions:
        versions: [{ key: a.json.gz, isLatest: false, lastModified: now-1d }]
        deleteMarkers: [{ key: a.json.gz, isLatest: true, lastModified: now-1h }]
      signed/versions: { deleteMarkers: [{ key: d.json.gz, isLatest: true, lastModified: now-1h }] }
    expect: { outcome: done, ran: [], message: No version is left of 1 of them }
