test: db-restore-and-cutover
given:
  params: { database: orders, time: "2026-01-05T08:00:00Z" }
  answers:
    table: { continuousBackupsDescription: { pointInTimeRecoveryDescription: { latestRestorableDateTime: now } } }
    active: { table: { tableStatus: ACTIVE } }
    named:
      places:
        - { object: ConfigMap/orders, field: /data/TABLE }
        - { object: Deployment/api, field: /spec/template/spec/containers/0/env/0/value }
        - { object: StatefulSet/cart, field: /spec/template/spec/containers/0/env/0/value }
        - { object: DaemonSet/edge, field: /spec/template/spec/containers/0/env/0/value }
      workloads: [Deployment/api, Deployment/web, StatefulSet/queue, DaemonSet/agent]
    kubernetes.controllers: {}
    kubernetes.workload-health: { done: true, available: 1 }
    page: { ok: true }
    cluster: { dbClusters: [ { engine: aurora-postgresql, port: 5432, earliestRestorableTime: now-7d, latestRestorableTime: now-5m } ] }
    aws.rds.restore: { endpoint: copy.example }
    aws.rds.cut-over: { endpoint: orders.example }
cases:
  - name: diagnose says what would be lost
    mode: diagnose
    expect: { outcome: done, ran: [], message: "a copy as of 2026-01-05T08:00:00Z, which lacks the writes" }
  - name: a cluster is restored, checked and switched
    params: { probeSchema: shop }
    answers: { postgres: { ok: true } }
    responders:
      - { at: copy, by: hanako, approve: true }
      - { at: checked, by: jiro, answer: {} }
      - { at: switch, by: hanako, approve: true }
      - { at: switch, by: taro, approve: true }
    expect:
      outcome: done
      ran: [copy/ofCluster, switchCluster]
      inputs: { copy/ofCluster: { time: "2026-01-05T08:00:00Z" }, switchCluster: { name: orders } }
  - name: an instance that cannot be written to gets its name back
    params: { kind: instance, probeSchema: shop }
    answers:
      instance: { dbInstances: [ { engine: mysql, endpoint: { port: 3306 }, backupRetentionPeriod: 7, latestRestorableTime: now } ] }
      mysql: { error: denied }
    responders:
      - { at: copy, by: hanako, approve: true }
      - { at: checked, by: jiro, answer: {} }
      - { at: switch, by: hanako, approve: true }
      - { at: switch, by: taro, approve: true }
      - { at: writable/mysql, by: taro, choose: undo, reason: no help }
      - { at: switchInstance/undo, by: taro, choose: retry }
    expect: { outcome: failed, undone: [switchInstance] }
  - name: so does a cluster
    params: { probeSchema: shop }
    answers: { postgres: { error: denied } }
    responders:
      - { at: copy, by: hanako, approve: true }
      - { at: checked, by: jiro, answer: {} }
      - { at: switch, by: hanako, approve: true }
      - { at: switch, by: taro, approve: true }
      - { at: writable/postgres, by: taro, choose: undo, reason: no help }
      - { at: switchCluster/undo, by: taro, choose: retry }
    expect: { outcome: failed, undone: [switchCluster] }
  - name: a table is restored, and switched manually
    params: { kind: table }
    responders: [ { at: copy, by: hanako, approve: true } ]
    expect: { outcome: handed-over, ran: [copy/ofTable] }
  - name: a time before the backup is refused
    params: { time: "2025-12-01T00:00:00Z" }
    expect: { outcome: refused, ran: [] }
  - name: without a backup it points to snapshots
    answers: { cluster: { dbClusters: [ {} ] } }
    expect: { outcome: handed-over, ran: [] }
  - name: the backup goes before approval
    answers: { db-restorable/backup/cluster: [ { dbClusters: [ { latestRestorableTime: now } ] }, { dbClusters: [ {} ] } ] }
    responders: [ { at: copy, by: hanako, approve: true } ]
    expect: { outcome: no-action, ran: [] }
  - name: an instance of Aurora is led to its cluster
    params: { database: orders-1, kind: instance }
    answers: { instance: { dbInstances: [ { engine: aurora-postgresql, dbClusterIdentifier: orders, backupRetentionPeriod: 7 } ] } }
    expect: { outcome: refused, ran: [], message: database=orders and kind=cluster }
  - name: what stays with the old database is said at the end
    answers: { aws.rds.restore: { endpoint: copy.example, differences: [masterUserSecret, resourceId] } }
    responders:
      - { at: copy, by: hanako, approve: true }
      - { at: checked, by: jiro, answer: {} }
      - { at: switch, by: hanako, approve: true }
      - { at: switch, by: taro, approve: true }
    expect: { outcome: done, message: "give clients the new secret. IAM logins fail until" }
  - name: DocumentDB is switched like Aurora, and no SQL probe counts for it
    params: { probeSchema: shop }
    answers: { cluster: { dbClusters: [ { engine: docdb, latestRestorableTime: now } ] } }
    responders:
      - { at: copy, by: hanako, approve: true }
      - { at: checked, by: jiro, answer: {} }
      - { at: switch, by: hanako, approve: true }
      - { at: switch, by: taro, approve: true }
    expect: { outcome: done, verified: false, message: No write was tested, ran: [copy/ofCluster, switchCluster] }
  - name: the users of a table are switched, and the application is tested
    params: { kind: table, variable: TABLE, cluster: prod-a, appUrl: "https://shop.example/orders" }
    responders:
      - { at: copy, by: hanako, approve: true }
      - { at: prepared, by: jiro, answer: {} }
      - { at: repoint/point, by: hanako, approve: true }
      - { at: resumed, by: jiro, answer: {} }
    expect: { outcome: done, verified: true, states: { repoint/users.0/restart: skipped, repoint/users.1/restart: done } }
  - name: an application that fails gets its old table back
    params: { kind: table, variable: TABLE, cluster: prod-a, appUrl: "https://shop.example/orders" }
    answers: { page: { status: 500 } }
    responders:
      - { at: copy, by: hanako, approve: true }
      - { at: prepared, by: jiro, answer: {} }
      - { at: repoint/point, by: hanako, approve: true }
      - { at: resumed, by: jiro, answer: {} }
      - { at: application/page, by: taro, choose: undo, reason: it did not help }
    expect: { outcome: failed, inputs: { repoint/maps.0/configMap/undo: { to: '"orders"' } } }
  - name: nothing is switched unless everything can be
    params: { kind: table, variable: TABLE, cluster: prod-a, appUrl: "https://shop.example/orders" }
    answers: { named: { places: [{ object: ConfigMap/orders }], others: [CronJob/report] } }
    responders:
      - { at: copy, by: hanako, approve: true }
      - { at: prepared, by: jiro, answer: {} }
    expect: { outcome: handed-over, message: CronJob/report, ran: [copy/ofTable] }
  - name: a variable of Argo CD is left to Git
    params: { kind: table, variable: TABLE, cluster: prod-a, appUrl: "https://shop.example/orders" }
    answers: { kubernetes.controllers: { reverts: true } }
    responders:
      - { at: copy, by: hanako, approve: true }
      - { at: prepared, by: jiro, answer: {} }
    expect: { outcome: handed-over, ran: [copy/ofTable] }
  - name: a variable without its cluster is refused before the restore
    params: { kind: table, variable: TABLE }
    expect: { outcome: refused, ran: [] }
