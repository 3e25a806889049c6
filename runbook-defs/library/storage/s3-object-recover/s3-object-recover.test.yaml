test: s3-object-recover
given:
  params: { bucket: orders, prefix: 2026/, time: "2026-01-05T08:00:00Z" }
  answers:
    versioning: { status: Enabled }
    lifecycle: { rules: [ { status: Enabled, noncurrentVersionExpiration: { noncurrentDays: 7 } } ] }
    listing:
      deleteMarkers: [ { isLatest: true, lastModified: now-5m }, { isLatest: true, lastModified: now-1d } ]
      versions: [ { lastModified: now-9m } ]
    restore: { ok: true, done: 1 }
cases:
  - name: diagnose counts only what happened since
    mode: diagnose
    expect: { outcome: done, ran: [], message: 1 object was deleted in s3://orders/2026/ and 0 written. A lifecycle rule }
  - name: the objects come back
    answers: { lifecycle: { error: not-found } }
    responders: [ { at: restore, by: hanako, approve: true }, { at: restore, by: taro, approve: true } ]
    expect: { outcome: done, ran: [restore], inputs: { restore: { prefix: 2026/, atMost: 1000 } } }
  - name: leaving out the prefix does not set the whole bucket back
    params: { prefix: "" }
    expect: { outcome: refused, ran: [], message: wholeBucket=true }
  - name: archived versions hold the run, and an undo needs a responder's order
    params: { prefix: "", wholeBucket: true }
    answers: { restore: { done: 3, failed: 1, failures: { a.csv: InvalidObjectState } } }
    responders:
      - { at: restore, by: hanako, approve: true }
      - { at: restore, by: taro, approve: true }
      - { at: assert-2, by: taro, choose: undo, reason: no help }
      - { at: restore/undo, by: taro, choose: retry }
    expect: { outcome: failed, undone: [restore] }
  - name: without versions it points to backups
    answers: { versioning: {} }
    expect: { outcome: handed-over, ran: [] }
  - name: nothing has happened since
    answers: { listing: {} }
    expect: { outcome: no-action, ran: [] }
  - name: versioning is suspended before approval
    answers: { bucket-versioned/versioning: [ { status: Enabled }, { status: Suspended } ] }
    responders: [ { at: restore, by: hanako, approve: true }, { at: restore, by: taro, approve: true } ]
    expect: { outcome: no-action, ran: [] }
  - name: a finding names the bucket, and a time before it
    alert: { source: guardduty, name: "Impact:S3/AnomalousBehavior.Delete", account: "111122223333", labels: { bucket: orders },
             detail: { service: { eventFirstSeen: "2026-01-05T08:15:00.000Z" } } }
    expect: { starts: { start: propose, params: { bucket: orders, time: "2026-01-05T08:00:00Z" } } }
