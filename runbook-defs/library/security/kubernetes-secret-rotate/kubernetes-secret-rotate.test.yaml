test: kubernetes-secret-rotate
given:
  params: { namespace: shop, secret: db }
  answers:
    kubernetes.secret: { fingerprint: aaa }
    kubernetes.controllers: {}
    kubernetes.workload-health: { done: true, available: 1 }
    kubernetes.users: { workloads: [Deployment/api, StatefulSet/queue, DaemonSet/agent] }
    renewed: { fingerprint: bbb }
    synced: { synced: 1-new }
cases:
  - name: diagnose names the users
    mode: diagnose
    expect: { outcome: done, ran: [], message: "restart: Deployment/api, StatefulSet/queue, DaemonSet/agent" }
  - name: a generated value reaches every kind of workload
    params: { generate: KEY }
    responders:
      - { at: rotate, by: hanako, approve: true }
      - { at: rotate, by: taro, approve: true }
      - { at: consumers/each, by: hanako, approve: true }
    expect: { outcome: done, verified: true, ran: [rotate, consumers/each.0/roll/deployment, consumers/each.1/roll/statefulSet, consumers/each.2/roll/daemonSet] }
  - name: nothing is restarted while the value is the old one
    answers: { renewed: { fingerprint: aaa } }
    responders:
      - { at: byHand, by: jiro, answer: {} }
      - { at: consumers/renewed, by: taro, choose: undo, reason: it did not help }
    expect: { outcome: failed, ran: [] }
  - name: without the right to read it, a responder's word is not called verified
    answers: { kubernetes.secret: {} }
    responders:
      - { at: byHand, by: jiro, answer: {} }
      - { at: consumers/each, by: hanako, approve: true }
    expect: { outcome: done, verified: false, message: was not checked }
  - name: a Job that keeps the old value is named
    answers: { kubernetes.users: { others: [Job/backfill] } }
    responders:
      - { at: byHand, by: jiro, answer: {} }
    expect: { outcome: done, verified: false, message: "restart: Job/backfill" }
  - name: an ExternalSecret is synced before the restart
    answers: { kubernetes.secret: { fingerprint: aaa, externalSecret: db, store: SecretStore/aws, synced: 1-old } }
    responders:
      - { at: byHand, by: jiro, answer: {} }
      - { at: sync/refresh, by: hanako, approve: true }
      - { at: sync/refresh, by: taro, approve: true }
      - { at: consumers/each, by: hanako, approve: true }
    expect: { outcome: done, verified: true }
  - name: a generator needs no responder, and a sync that fails restarts nothing
    answers: { kubernetes.secret: { fingerprint: aaa, externalSecret: db, synced: 1-old }, synced: { problem: SecretSyncedError } }
    responders:
      - { at: sync/refresh, by: hanako, approve: true }
      - { at: sync/refresh, by: taro, approve: true }
      - { at: sync/synced, by: taro, choose: undo, reason: it did not help }
    expect: { outcome: failed, ran: [sync/stable] }
  - name: no value is generated that External Secrets would overwrite
    params: { generate: KEY }
    answers: { kubernetes.secret: { fingerprint: aaa, externalSecret: db, synced: 1-old } }
    expect: { outcome: refused, ran: [] }
  - name: nor one that Argo CD would revert
    params: { generate: KEY }
    answers: { kubernetes.controllers: { reverts: true } }
    expect: { outcome: handed-over, ran: [] }
  - name: a Secret of another controller is refused
    answers: { before: { controller: SealedSecret/db } }
    expect: { outcome: refused, message: SealedSecret/db }
  - name: it becomes immutable before approval
    params: { generate: KEY }
    answers: { secret-writable/latest: [{}, { fixed: true }] }
    responders:
      - { at: rotate, by: hanako, approve: true }
      - { at: rotate, by: taro, approve: true }
    expect: { outcome: no-action, ran: [] }
  - name: an operator that serves only v1beta1 is asked in that version
    answers:
      kubernetes.secret: { fingerprint: aaa, externalSecret: db, apiVersion: external-secrets.io/v1beta1, synced: 1-old }
      synced: { problem: SecretSyncedError }
    responders:
      - { at: sync/refresh, by: hanako, approve: true }
      - { at: sync/refresh, by: taro, approve: true }
      - { at: sync/synced, by: taro, choose: undo, reason: it did not help }
    expect: { outcome: failed, ran: [sync/beta] }
