test: db-failover
given:
  target: { name: prod, kind: account, environment: production }
  params: { cluster: shop, application: "https://health.example/shop" }
  answers:
    identity: { account: "111122223333" }
    freeze: { frozen: false }
    health: { events: [] }
    members: { dbClusters: [ { dbClusterIdentifier: shop, status: available, dbClusterMembers: [ { dbInstanceIdentifier: shop-1, isClusterWriter: true }, { dbInstanceIdentifier: shop-2 } ] } ] }
    instances: { dbInstances: [ { dbInstanceIdentifier: shop-2, dbInstanceStatus: available } ] }
    events: { events: [] }
    database-calm: { holds: true }
    failover: { dbCluster: { dbClusterIdentifier: shop, status: failing-over } }
    turned: { dbClusters: [ { dbClusterIdentifier: shop, status: available, dbClusterMembers: [ { dbInstanceIdentifier: shop-2, isClusterWriter: true } ] } ] }
    application: { ok: true }
  responders:
    - { at: pick, by: hanako, answer: { replica: shop-2 } }
    - { at: failover, by: taro, approve: true }
cases:
  - name: diagnose changes nothing
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [] }
  - name: the other instance writes
    expect: { outcome: done, ran: [failover], outputs: { writer: shop-2 } }
  - name: what fails over by itself is only watched
    answers:
      members: { dbClusters: [ { status: failing-over, dbClusterMembers: [ { dbInstanceIdentifier: shop-1, isClusterWriter: true } ] } ] }
      byItself: [ { dbClusters: [ { status: failing-over } ] }, { dbClusters: [ { status: available } ] } ]
    responders: []
    expect: { outcome: no-action, ran: [] }
  - name: without a replica it is handed over
    answers:
      members: { dbClusters: [ { status: available, dbClusterMembers: [ { dbInstanceIdentifier: shop-1, isClusterWriter: true } ] } ] }
    responders: []
    expect: { outcome: handed-over, message: no replica, ran: [] }
  - name: a cluster that is not at rest holds
    answers: { database-calm: { holds: false } }
    responders:
      - { at: pick, by: hanako, answer: { replica: shop-2 } }
      - { at: failover, by: taro, approve: true }
      - { at: failover, by: hanako, choose: undo, reason: it is being modified }
    expect: { outcome: failed, ran: [] }
  - name: a worker that dies after the failover finds out that it happened
    answers:
      failover: { crash: after }
      failover/probe: { dbClusters: [ { dbClusterMembers: [ { dbInstanceIdentifier: shop-2, isClusterWriter: true } ] } ] }
    expect: { outcome: done, ran: [failover] }
