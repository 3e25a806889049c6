test: db-failover
given:
  params: { database: orders, steady: 5s }
  answers:
    around/health: {}
    around/alerts: {}
    around/freeze: {}
    events: {}
    db/cluster:
      dbClusters:
        - { engine: aurora-postgresql, status: available, latestRestorableTime: now-3m, endpoint: orders.example,
            port: 5432, dbClusterMembers: [ { dbInstanceIdentifier: a, isClusterWriter: true } ] }
    db/members:
      dbInstances:
        - { dbInstanceIdentifier: a, dbInstanceStatus: available, availabilityZone: one, promotionTier: 2 }
        - { dbInstanceIdentifier: b, dbInstanceStatus: available, availabilityZone: one, promotionTier: 2 }
        - { dbInstanceIdentifier: c, dbInstanceStatus: available, availabilityZone: two, promotionTier: 2 }
        - { dbInstanceIdentifier: analytics, dbInstanceStatus: available, availabilityZone: two, promotionTier: 15 }
        - { dbInstanceIdentifier: broken, dbInstanceStatus: failed, availabilityZone: two }
    db/lag: { found: true, value: 18 }
    promoted:
      dbClusters:
        - status: available
          dbClusterMembers: [ { dbInstanceIdentifier: a }, { dbInstanceIdentifier: c, isClusterWriter: true } ]
    sql.probe: { ok: true }
    regions:
      globalClusters:
        - globalClusterMembers:
            - { dbClusterArn: "arn:aws:rds:us-east-1:1:cluster:east", isWriter: true }
            - { dbClusterArn: "arn:aws:rds:us-west-2:1:cluster:west" }
    behind: { found: true, value: 700 }
    switched:
      globalClusters:
        - status: available
          globalClusterMembers: [ { dbClusterArn: "arn:aws:rds:us-west-2:1:cluster:west", isWriter: true } ]
    group:
      replicationGroups:
        - status: available
          automaticFailover: enabled
          multiAZ: enabled
          nodeGroups:
            - nodeGroupMembers:
                - { cacheClusterId: a, currentRole: primary, preferredAvailabilityZone: one }
                - { cacheClusterId: b, currentRole: replica, preferredAvailabilityZone: one }
                - { cacheClusterId: c, currentRole: replica, preferredAvailabilityZone: two }
    delay: { found: true, value: 0.02 }
    history: {}
    isManual: { replicationGroups: [ { status: available, automaticFailover: disabled } ] }
    isPrimary: { replicationGroups: [ { nodeGroups: [ { nodeGroupMembers: [ { cacheClusterId: c, currentRole: primary } ] } ] } ] }
    cache/calm: { replicationGroups: [ { status: available } ] }
    isAutomatic: { replicationGroups: [ { status: available, automaticFailover: enabled } ] }
    shards: { clusters: [ { shards: [ { name: "0001", nodes: [ { name: m1, status: available }, { name: m2, status: modifying } ] } ] } ] }
    whole: { clusters: [ { status: available } ] }
cases:
  - name: diagnose names the best reader and changes nothing
    mode: diagnose
    expect: { outcome: done, ran: [], asked: [], message: "fail over to c, which is 18 ms behind" }
  - name: a cluster fails over, takes a write, and its alarm ends
    params: { alarm: slow, probeSchema: shop }
    answers:
      alarm-fires/alarms: { metricAlarms: [ { stateValue: ALARM } ] }
      calm: { metricAlarms: [ { stateValue: OK } ] }
    responders: [ { at: failover, by: hanako, approve: true } ]
    expect:
      outcome: done
      ran: [promote]
      inputs: { promote: { params: { targetDBInstanceIdentifier: c } } }
      states: { writable/postgres: done, calm: done }
  - name: a Multi-AZ instance reboots onto its standby, also if its events cannot be read
    params: { kind: instance, probeSchema: shop }
    answers:
      events: { error: denied }
      db/instance:
        dbInstances:
          - { engine: mysql, dbInstanceStatus: available, multiAZ: true, availabilityZone: one,
              secondaryAvailabilityZone: two, latestRestorableTime: now, endpoint: { address: db.example, port: 3306 } }
      moved: { dbInstances: [ { dbInstanceStatus: available, availabilityZone: two } ] }
    responders: [ { at: failover, by: hanako, approve: true } ]
    expect: { outcome: done, ran: [reboot], states: { writable/mysql: done } }
  - name: diagnose says that a cluster of RDS for MySQL chooses its writer
    mode: diagnose
    answers:
      db/cluster: { dbClusters: [ { engine: mysql, status: available, latestRestorableTime: now,
                                    dbClusterMembers: [ { dbInstanceIdentifier: a, isClusterWriter: true } ] } ] }
      db/lag: { found: true, value: 1 }
    expect: { outcome: done, ran: [], message: may take another reader }
  - name: an unhealthy reader is no reason to fail over
    params: { database: b, kind: instance }
    answers: { db/instance: { dbInstances: [ { dbClusterIdentifier: orders } ] } }
    expect: { outcome: refused, ran: [], message: b only reads in orders }
  - name: a reader that is down is not promoted
    params: { failoverTarget: broken }
    expect: { outcome: refused, ran: [], message: no available replica }
  - name: a failover of RDS is not disturbed
    answers: { db/cluster: { dbClusters: [ { status: failing-over } ] } }
    expect: { outcome: no-action, ran: [] }
  - name: the guard refuses a reader that has fallen behind
    params: { despite: [unknown-lag] }
    answers: { db-has-heir/db/lag: { found: true, value: 5001 } }
    responders:
      - { at: failover, by: hanako, approve: true }
      - { at: failover, by: taro, choose: abort, after: 1m, reason: it lags }
    expect: { outcome: aborted, ran: [] }
  - name: the guard refuses a second failover after one of RDS
    answers:
      db-has-heir/db/cluster:
        dbClusters:
          - { status: available, latestRestorableTime: now,
              dbClusterMembers: [ { dbInstanceIdentifier: b, isClusterWriter: true } ] }
    responders:
      - { at: failover, by: hanako, approve: true }
      - { at: failover, by: taro, choose: abort, after: 1m, reason: b writes }
    expect: { outcome: aborted, ran: [] }
  - name: the alarm ends before approval
    params: { alarm: slow }
    answers: { alarm-fires/alarms: [ { metricAlarms: [ { stateValue: ALARM } ] }, { metricAlarms: [ { stateValue: OK } ] } ] }
    responders: [ { at: failover, by: hanako, approve: true } ]
    expect: { outcome: no-action, message: is OK again, ran: [] }
  - name: an undo does not fail back
    answers: { promoted: { error: denied }, db-has-heir: { holds: true } }
    responders:
      - { at: failover, by: hanako, approve: true }
      - { at: promoted, by: taro, choose: undo, reason: unreadable }
    expect: { outcome: failed, ran: [promote], undone: [] }
  - name: diagnose says how far another region is behind
    mode: diagnose
    params: { kind: global, region: us-west-2 }
    expect: { outcome: done, ran: [], message: "west, which is 700 ms behind" }
  - name: a global database switches over without loss
    params: { kind: global, region: us-west-2 }
    responders:
      - { at: global/switchover, by: hanako, approve: true }
      - { at: global/switchover, by: taro, approve: true }
    expect: { outcome: done, ran: [global/switchover], inputs: { global/switchover: { region: us-east-1 } } }
  - name: it loses data only where that is allowed
    params: { kind: global, region: us-west-2, allowDataLoss: true }
    responders: [ { at: global/force, by: hanako, approve: true }, { at: global/force, by: taro, approve: true } ]
    expect: { outcome: done, ran: [global/force], inputs: { global/force: { region: us-west-2 } } }
  - name: a failure event proposes it in the region of the event
    alert: { source: eventbridge, name: RDS DB Instance Event, account: "111122223333", region: eu-west-1,
             detail: { EventCategories: [failure], SourceIdentifier: orders } }
    expect: { starts: { start: propose, params: { database: orders, kind: instance, region: eu-west-1 } } }
  - name: unknown lag stops it unless that is accepted
    params: { despite: [no-backup, pending-change] }
    answers:
      db-has-heir/db/lag: { found: false }
    responders:
      - { at: failover, by: hanako, approve: true }
      - { at: failover, by: taro, choose: abort, after: 1m, reason: not accepted }
    expect: { outcome: aborted, ran: [] }
  - name: a missing backup stops it unless that is accepted
    params: { despite: [unknown-lag, pending-change] }
    answers:
      db-has-heir/db/cluster:
        dbClusters:
          - { status: available,
              dbClusterMembers: [ { dbInstanceIdentifier: a, isClusterWriter: true } ] }
    responders:
      - { at: failover, by: hanako, approve: true }
      - { at: failover, by: taro, choose: abort, after: 1m, reason: not accepted }
    expect: { outcome: aborted, ran: [] }
  - name: a pending modification stops it unless that is accepted
    params: { despite: [unknown-lag, no-backup] }
    answers:
      db-has-heir/db/cluster:
        dbClusters:
          - { status: available, latestRestorableTime: now, pendingModifiedValues: { engineVersion: "17.2" },
              dbClusterMembers: [ { dbInstanceIdentifier: a, isClusterWriter: true } ] }
    responders:
      - { at: failover, by: hanako, approve: true }
      - { at: failover, by: taro, choose: abort, after: 1m, reason: not accepted }
    expect: { outcome: aborted, ran: [] }
  - name: it fails over despite what is accepted
    params: { despite: [unknown-lag, no-backup, pending-change] }
    answers:
      db-has-heir/db/lag: { found: false }
      db-has-heir/db/cluster:
        dbClusters:
          - { status: available, pendingModifiedValues: { engineVersion: "17.2" },
              dbClusterMembers: [ { dbInstanceIdentifier: a, isClusterWriter: true } ] }
    responders: [ { at: failover, by: hanako, approve: true } ]
    expect: { outcome: done, ran: [promote] }
  - name: a misspelled risk is refused
    params: { despite: [lag] }
    expect: { outcome: refused, ran: [], message: takes only unknown-lag }
  - name: diagnose says what would stop the failover
    mode: diagnose
    params: { despite: [pending-change] }
    answers:
      db/lag: { found: false }
      db/cluster:
        dbClusters:
          - { status: available, pendingModifiedValues: { engineVersion: "17.2" },
              dbClusterMembers: [ { dbInstanceIdentifier: a, isClusterWriter: true } ] }
    expect: { outcome: done, ran: [], message: "too old, or there is none. Check that first. To accept it, start with despite=unknown-lag,no-backup." }
  - name: diagnose promises no failover to a reader that is too far behind
    mode: diagnose
    answers: { db/lag: { found: true, value: 5001 } }
    expect: { outcome: done, ran: [], message: It would NOT fail over to c }
  - name: a cluster that is starting is refused
    answers: { db/cluster: { dbClusters: [ { status: starting } ] } }
    expect: { outcome: refused, ran: [], asked: [], message: is still starting }
  - name: so is one whose writer is being created
    answers:
      db/members:
        dbInstances:
          - { dbInstanceIdentifier: a, dbInstanceStatus: creating }
          - { dbInstanceIdentifier: b, dbInstanceStatus: available }
    expect: { outcome: refused, ran: [], asked: [], message: is still creating }
  - name: diagnose promises no failover of an instance that is being created
    mode: diagnose
    params: { kind: instance }
    answers: { db/instance: { dbInstances: [ { dbInstanceStatus: creating, multiAZ: true, secondaryAvailabilityZone: two } ] } }
    expect: { outcome: refused, ran: [], message: is still creating }
  - name: full storage is no reason to fail over
    answers: { db/cluster: { dbClusters: [ { status: storage-full } ] } }
    expect: { outcome: refused, ran: [], message: "the same problem" }
  - name: a global database does not move to the region that writes
    params: { kind: global, region: us-east-1 }
    expect: { outcome: refused, ran: [], message: "the region of the secondary cluster" }
  - name: a global database that is being created is refused
    params: { kind: global, region: us-west-2 }
    answers:
      regions:
        globalClusters: [ { status: creating, globalClusterMembers: [ { dbClusterArn: "arn:aws:rds:us-west-2:1:cluster:west" } ] } ]
    expect: { outcome: refused, ran: [], asked: [], message: is still creating }
  - name: an alarm on a cluster proposes it
    alert: { source: cloudwatch, name: slow, account: "111122223333",
             labels: { namespace: AWS/RDS, metric: WriteLatency, DBClusterIdentifier: orders } }
    expect: { starts: { start: propose, params: { database: orders, kind: cluster, alarm: slow } } }
  - name: an alarm on its readers starts nothing
    alert: { source: cloudwatch, name: busy, account: "111122223333",
             labels: { namespace: AWS/RDS, metric: CPUUtilization, DBClusterIdentifier: orders, Role: READER } }
    expect: { starts: false }
  - name: diagnose names a replica of ElastiCache in another zone
    mode: diagnose
    params: { kind: elasticache }
    expect: { outcome: done, ran: [], message: "promote c, which is about 20 ms behind" }
  - name: ElastiCache promotes a replica, and fails over by itself again afterwards
    params: { kind: elasticache }
    responders: [ { at: cache/failover, by: hanako, approve: true }, { at: cache/failover, by: taro, approve: true } ]
    expect:
      outcome: done
      ran: [cache/manual, cache/promote]
      inputs:
        cache/promote: { params: { primaryClusterId: c } }
        cache/automatic: { params: { automaticFailoverEnabled: true, multiAZEnabled: true } }
  - name: a replica of ElastiCache that has fallen behind is not promoted
    params: { kind: elasticache }
    answers: { db-cache-has-heir/latest/delay: { found: true, value: 6 } }
    responders: [ { at: cache/failover, by: hanako, approve: true }, { at: cache/failover, by: taro, approve: true },
              { at: cache/failover, by: taro, choose: abort, after: 1m, reason: it lags } ]
    expect: { outcome: aborted, ran: [] }
  - name: automatic failover comes back after a promotion that ElastiCache refuses
    params: { kind: elasticache }
    answers: { cache/promote: { error: invalid } }
    responders: [ { at: cache/failover, by: hanako, approve: true }, { at: cache/failover, by: taro, approve: true },
              { at: cache/promote, by: taro, choose: abort, reason: refused } ]
    expect: { outcome: aborted, ran: [cache/manual], states: { cache/automatic: done } }
  - name: diagnose names the nodes of MemoryDB that are unhealthy
    mode: diagnose
    params: { kind: memorydb }
    expect: { outcome: handed-over, ran: [], message: "not available: m2. Shards without a replica: none." }
  - name: MemoryDB is only waited for
    params: { kind: memorydb }
    expect: { outcome: done, ran: [], asked: [] }
  - name: a drill fails a shard of MemoryDB over
    params: { kind: memorydb }
    drill: true
    responders: [ { at: memory/practice, by: hanako, approve: true } ]
    expect: { outcome: done, ran: [memory/practice] }
  - name: an issue of AWS Health that names a cache diagnoses it
    alert: { source: health, name: AWS_ELASTICACHE_OPERATIONAL_ISSUE, account: "111122223333",
             labels: { category: issue, entity: "arn:aws:elasticache:eu-west-1:111122223333:replicationgroup:sessions" } }
    expect: { starts: { start: diagnose, params: { database: sessions, kind: elasticache, region: eu-west-1 } } }
