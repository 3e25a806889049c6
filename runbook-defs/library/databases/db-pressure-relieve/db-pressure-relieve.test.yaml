test: db-pressure-relieve
given:
  params: { database: orders }
  answers:
    aws.rds.diagnose:
      { causes: [storage], instance: orders, finding: { en: orders has 3 of 100 GiB of storage free. },
        growth: { possible: true, from: 100, to: 125 } }
    sql.sessions: {}
    before: { dbInstances: [ { allocatedStorage: 100 } ] }
    grown:
      - dbInstances: [ { allocatedStorage: 100, dbInstanceStatus: modifying } ]
      - dbInstances: [ { allocatedStorage: 125, dbInstanceStatus: storage-optimization } ]
    free: [ { found: true, value: 3221225472 }, { found: true, value: 30064771072 } ]
  responders: [ { at: grow, by: hanako, approve: true }, { at: grow, by: taro, approve: true } ]
cases:
  - name: diagnose names the new size
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [], message: would grow the storage to 125 GiB }
  - name: storage grows, and nothing else is sent
    expect:
      outcome: done
      ran: [grow]
      message: of which 28 are free
      inputs: { grow: { params: { dbInstanceIdentifier: orders, allocatedStorage: 125, applyImmediately: true } } }
  - name: provisioned IOPS are repeated, and the limit of autoscaling rises
    answers:
      aws.rds.diagnose: { instance: orders, growth: { possible: true, from: 100, to: 125, iops: 3000, autoscalingLimit: 138 } }
    expect:
      inputs:
        grow: { params: { dbInstanceIdentifier: orders, allocatedStorage: 125, iops: 3000, maxAllocatedStorage: 138, applyImmediately: true } }
  - name: a request whose answer was lost is found pending, and is not sent again
    answers:
      grow: { crash: after }
      grow/probe: { dbInstances: [ { allocatedStorage: 100, pendingModifiedValues: { allocatedStorage: 125 } } ] }
    expect: { outcome: done, ran: [grow] }
  - name: a change that became pending during the approval ends the run
    answers:
      db-storage-short/latest: [ { growth: { possible: true, from: 100 } }, { finding: { en: A change is pending. } } ]
    expect: { outcome: no-action, ran: [] }
  - name: without a metric the free space is not claimed, and an abort leaves the new size
    answers: { free: { found: false } }
    more-responders: [ { at: free, by: taro, choose: abort, reason: checked in the console } ]
    expect: { outcome: aborted, ran: [grow], undone: [] }
  - name: other causes are handed over with their instructions
    answers: { db: { causes: [connections], finding: { en: Find the client that holds the connections. } } }
    responders: []
    expect: { outcome: handed-over, ran: [], message: Find the client }
  - name: an alarm gives the database and its metric
    alert: { source: cloudwatch, name: xid, account: "111122223333",
             labels: { namespace: AWS/RDS, metric: MaximumUsedTransactionIDs, DBInstanceIdentifier: orders-1 } }
    expect: { starts: { start: propose, params: { database: orders-1, metric: MaximumUsedTransactionIDs } } }
  - name: a monitor of Datadog starts it too
    alert: { source: datadog, name: Low storage, account: "111122223333",
             labels: { query: "avg(last_5m):avg:aws.rds.free_storage_space{*} by {dbinstanceidentifier} < 5e9", dbinstanceidentifier: orders-1 } }
    expect: { starts: { params: { database: orders-1, metric: FreeStorageSpace } } }
  - name: an event of RDS about low storage starts it
    alert: { source: eventbridge, name: RDS DB Instance Event, account: "111122223333",
             detail: { EventCategories: [low storage], SourceIdentifier: orders-1 } }
    expect: { starts: { params: { database: orders-1 } } }
  - name: DocumentDB has other metrics, and starts nothing here
    alert: { source: cloudwatch, name: cpu, account: "111122223333",
             labels: { namespace: AWS/DocDB, metric: CPUUtilization, DBInstanceIdentifier: docs-1 } }
    expect: { starts: false }
  - name: a declared database says who holds its lock
    answers:
      db: { causes: [connections] }
      sql.sessions: { database: orders, cause: locks, sessions: [4711-7f3a], clients: [Job/backfill], summary: { en: Job/backfill holds a lock. } }
    responders: []
    expect: { outcome: handed-over, ran: [], message: Job/backfill holds a lock }
  - name: a lock is named even where no session may be ended
    answers:
      db: { causes: [connections] }
      sql.sessions: { database: orders, cause: locks, summary: { en: Job/backfill holds a lock. } }
    responders: []
    expect: { outcome: handed-over, states: { database/reported: done }, message: Job/backfill holds a lock }
