test: leaked-secret-rotate
given:
  params: { secret: shop/db }
  answers:
    kubernetes.users: { workloads: [Deployment/api, StatefulSet/queue, DaemonSet/agent] }
    renewed: { fingerprint: bbb }
    synced: { synced: 1-new }
    before: { arn: "arn:aws:secretsmanager:eu-west-1:111122223333:secret:shop/db-AbCdEf", rotationEnabled: true,
              versionIdsToStages: { v1: [AWSCURRENT, AWSPENDING] } }
    calls: { events: [ { eventName: GetSecretValue, username: mallory }, { eventName: DescribeSecret, username: audit } ] }
    secret-not-rotated/rotation: {}
    after: { versionIdsToStages: { v1: [AWSPREVIOUS], v2: [AWSCURRENT] } }
    wanted: { spec: { privateKey: { rotationPolicy: Always }, issuerRef: { name: ca } } }
cases:
  - name: diagnose names who has read it
    mode: diagnose
    expect: { outcome: done, ran: [], message: "read by: mallory. It would have it rotated" }
  - name: it is rotated, its users are restarted, and the old one is revoked
    params: { cluster: prod-a, restart: [api] }
    answers: { ready: { done: true, available: 2 } }
    responders:
      - { at: secret/rotate, by: hanako, approve: true }
      - { at: consumers, by: hanako, approve: true }
      - { at: revoked, by: jiro, answer: { proof: SEC-1 } }
    expect: { outcome: done, ran: [secret/rotate, consumers.0/restart], message: SEC-1 }
  - name: the word of a responder does not replace a new version
    answers: { before: { versionIdsToStages: { v1: [AWSCURRENT] } }, after: { error: denied } }
    responders:
      - { at: secret/byHand, by: jiro, answer: {} }
      - { at: secret/after, by: taro, choose: undo, reason: no help }
    expect: { outcome: failed, undone: [] }
  - name: an abort does not bring the leaked key back
    params: { secret: "", certificate: shop-tls, cluster: prod-a }
    responders:
      - { at: key/reissue, by: hanako, approve: true }
      - { at: revoked, by: taro, choose: abort, reason: later }
    expect: { outcome: aborted, ran: [key/reissue], undone: [] }
  - name: diagnose says who can revoke a key
    mode: diagnose
    params: { secret: "", certificate: shop-tls, cluster: prod-a }
    expect: { outcome: done, ran: [], message: unless ca revokes it }
  - name: a certificate that would keep its key is refused
    params: { secret: "", certificate: shop-tls, cluster: prod-a }
    answers: { wanted: { spec: {} } }
    expect: { outcome: refused, message: rotationPolicy }
  - name: nothing is guessed
    params: { secret: "" }
    expect: { outcome: handed-over, ran: [] }
  - name: someone rotates it before approval
    answers: { secret-not-rotated/rotation: [ {}, { lastRotatedDate: now+1d } ] }
    responders: [ { at: secret/rotate, by: hanako, approve: true } ]
    expect: { outcome: no-action, ran: [] }
  - name: a login by an attacker is heard
    alert: { source: guardduty, name: "CredentialAccess:RDS/TorIPCaller.SuccessfulLogin", account: "111122223333" }
    expect: { starts: { start: diagnose } }
  - name: readers are looked up by name too, and a cut list is not everybody
    mode: diagnose
    answers: { secret/lookups.1/calls: { truncated: true, events: [ { eventName: GetSecretValue, username: api } ] } }
    expect: { message: "read by: mallory, api, and perhaps others." }
  - name: a cut list without a reader is not nobody
    mode: diagnose
    answers: { calls: { truncated: true, events: [ { eventName: DescribeSecret } ] } }
    expect: { message: "read by: unknown" }
  - name: External Secrets copies the new value, and its users are restarted
    params: { cluster: prod-a, syncedTo: db }
    answers: { kubernetes.secret: { fingerprint: aaa, externalSecret: db, synced: 1-old }, kubernetes.workload-health: { done: true, available: 1 } }
    responders:
      - { at: secret/rotate, by: hanako, approve: true }
      - { at: sync/refresh, by: hanako, approve: true }
      - { at: sync/refresh, by: taro, approve: true }
      - { at: readers/each, by: hanako, approve: true }
      - { at: revoked, by: jiro, answer: { proof: SEC-1 } }
    expect: { outcome: done, states: { readers/renewed: done, readers/each.2/healthy: done } }
  - name: an operator that serves only v1beta1 copies it too
    params: { cluster: prod-a, syncedTo: db }
    answers:
      kubernetes.secret: { fingerprint: aaa, externalSecret: db, apiVersion: external-secrets.io/v1beta1, synced: 1-old }
      kubernetes.workload-health: { done: true, available: 1 }
    responders:
      - { at: secret/rotate, by: hanako, approve: true }
      - { at: sync/refresh, by: hanako, approve: true }
      - { at: sync/refresh, by: taro, approve: true }
      - { at: readers/each, by: hanako, approve: true }
      - { at: revoked, by: jiro, answer: { proof: SEC-1 } }
    expect: { outcome: done, states: { sync/beta: done, sync/stable: skipped } }
  - name: a Secret that would not follow stops the rotation
    params: { cluster: prod-a, syncedTo: db }
    answers: { kubernetes.secret: {} }
    expect: { outcome: refused, ran: [] }
