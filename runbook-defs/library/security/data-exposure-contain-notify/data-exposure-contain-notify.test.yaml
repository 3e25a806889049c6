test: data-exposure-contain-notify
given:
  params: { name: customers }
  answers:
    acl: {}
    policy: { policyStatus: { isPublic: true } }
    blocked: { error: not-found }
    trail: {}
    bucketClosed: { publicAccessBlockConfiguration: { ignorePublicAcls: true, restrictPublicBuckets: true } }
    ebs: { createVolumePermissions: [ { group: all } ] }
    db: { dbSnapshotAttributesResult: { dbSnapshotAttributes: [ { attributeValues: [all] } ] } }
    cluster: { dbClusterSnapshotAttributesResult: { dbClusterSnapshotAttributes: [ { attributeValues: [all] } ] } }
    volumeClosed: {}
    databaseClosed: {}
    auroraClosed: {}
cases:
  - name: diagnose says that it is open
    mode: diagnose
    expect: { outcome: done, ran: [], message: open to everybody }
  - name: a bucket is closed, and the reports are followed up
    responders:
      - { at: close, by: hanako, approve: true }
      - { at: close, by: taro, approve: true }
      - { at: outside/tested, by: jiro, answer: { refused: true } }
      - { at: contents, by: jiro, answer: { japan: true, europe: true, cards: true, basis: 900 rows. } }
      - { at: reported, by: jiro, answer: { proof: LEGAL-1 } }
    expect: { outcome: done, ran: [close/bucket], message: due by 2026-02-03 (Japan time) }
  - name: the day on which it was known in Japan is day 1
    params: { knownAt: "2025-12-22T00:30:00+09:00" }
    responders:
      - { at: close, by: hanako, approve: true }
      - { at: close, by: taro, approve: true }
      - { at: outside/tested, by: jiro, answer: { refused: true } }
      - { at: contents, by: jiro, answer: { japan: true, europe: false, cards: false, basis: 900 rows. } }
      - { at: reported, by: jiro, answer: { proof: LEGAL-1 } }
    expect: { outcome: done, message: "due by 2026-01-20 (Japan time), or by 2026-02-19 after" }
  - name: what an outsider still gets is not contained, and is reported all the same
    responders:
      - { at: close, by: hanako, approve: true }
      - { at: close, by: taro, approve: true }
      - { at: outside/tested, by: jiro, answer: { refused: false } }
      - { at: contents, by: jiro, answer: { japan: true, europe: false, cards: false, basis: 900 rows. } }
      - { at: reported, by: jiro, answer: { proof: LEGAL-1 } }
    expect: { outcome: handed-over, message: "NOT contained: an outsider still got it" }
  - name: what nobody tests is not contained
    responders:
      - { at: close, by: hanako, approve: true }
      - { at: close, by: taro, approve: true }
      - { at: outside/tested, silent: true }
      - { at: contents, by: jiro, answer: { japan: false, europe: false, cards: false, basis: Test data. } }
    expect: { outcome: handed-over, message: "NOT contained: nobody has tested it" }
  - name: an abort does not open a snapshot again
    params: { kind: ebs-snapshot }
    responders:
      - { at: close, by: hanako, approve: true }
      - { at: close, by: taro, approve: true }
      - { at: outside/tested, by: jiro, answer: { refused: true } }
      - { at: contents, by: taro, choose: abort, reason: later }
    expect: { outcome: aborted, ran: [close/volume], undone: [] }
  - name: a snapshot of RDS without such data needs no report
    params: { kind: db-snapshot }
    responders:
      - { at: close, by: hanako, approve: true }
      - { at: close, by: taro, approve: true }
      - { at: outside/tested, by: jiro, answer: { refused: true } }
      - { at: contents, by: jiro, answer: { japan: false, europe: false, cards: false, basis: Test data. } }
    expect: { outcome: done, ran: [close/database] }
  - name: a snapshot of a cluster is closed
    params: { kind: cluster-snapshot }
    responders:
      - { at: close, by: hanako, approve: true }
      - { at: close, by: taro, approve: true }
      - { at: outside/tested, by: jiro, answer: { refused: true } }
      - { at: contents, by: taro, choose: abort, reason: later }
    expect: { ran: [close/aurora] }
  - name: a public policy that is blocked is not public
    answers: { blocked: { publicAccessBlockConfiguration: { restrictPublicBuckets: true } } }
    expect: { outcome: no-action, ran: [] }
  - name: what cannot be read is not called closed
    answers: { policy: { error: denied } }
    expect: { outcome: refused, message: may be public }
  - name: someone closes it before approval
    answers: { exposure-open/access/policy: [ { policyStatus: { isPublic: true } }, { error: not-found } ] }
    responders: [ { at: close, by: hanako, approve: true }, { at: close, by: taro, approve: true } ]
    expect: { outcome: no-action, ran: [], message: reportOnly }
  - name: after a theft only the reports are left
    alert: { source: guardduty, name: "Exfiltration:S3/AnomalousBehavior", account: "111122223333", labels: { bucket: customers } }
    expect: { starts: { start: propose, params: { name: customers, reportOnly: true } } }
  - name: Access Analyzer names a snapshot
    alert: { source: eventbridge, name: Access Analyzer Finding, account: "111122223333",
             detail: { isPublic: true, status: ACTIVE, resourceType: "AWS::EC2::Snapshot",
                       resource: "arn:aws:ec2:eu-west-1::snapshot/snap-1" } }
    expect: { starts: { start: propose, params: { name: snap-1, kind: ebs-snapshot } } }
