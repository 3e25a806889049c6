runbook: db-pressure-relieve
title: Find what a database is short of, and grow its storage
category: databases
owner: "@platform-sre"
summary: >-
  For RDS and Aurora. Reads three hours of metrics, Performance Insights and the events of RDS, and names what is short: storage,
  connections, CPU, memory, I/O or transaction IDs, or a replica that lags. Storage is grown after approval, without downtime; it
  can never shrink again. If tasuki.yml declares the database, it names who holds its connections and locks, and proposes
  db-sessions-end. For the other causes it gives the statements to run. It does not fail over, which would only move the load. For a
  writer that does not answer, use db-failover.
symptoms:
  - RDS storage is full
  - too many connections
  - database CPU is at 100 %
  - replica lag grows
target: account
region: ${params.region}
lock: database/${params.database}
premise:
  - db-storage-short: { database: "${params.database}", metric: "${params.metric}" }
parameters:
  database: { type: name, description: The identifier of the DB instance or DB cluster }
  metric: { type: string, default: "", max: 255, description: The CloudWatch metric that raised the alarm }
  percent: { type: int, default: 25, min: 10, max: 100, description: "By how much storage grows. RDS may refuse another change for six hours" }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
triggers:
  - source: any
    when: >-
      alert.failure in ["db-storage", "db-replica-lag", "db-connections", "db-overloaded", "db-strained"]
      && alert.object.resourceType.startsWith("rds-") && !(alert.labels.?namespace.orValue("") in ["AWS/DocDB", "AWS/Neptune"])
    target: ${alert.object.account}
    with:
      database: ${alert.object.resource}
      metric: '${alert.source == "cloudwatch" ? alert.labels.metric : alert.failure == "db-storage" ? "FreeStorageSpace" : ""}'
      region: ${alert.object.?region}
    start: propose
  - source: eventbridge
    when: alert.name == "RDS DB Instance Event" && "low storage" in alert.detail.EventCategories
    target: ${alert.account}
    with: { database: "${alert.detail.SourceIdentifier}", metric: FreeStorageSpace, region: "${alert.region}" }
    start: propose

preflight:
  - id: db
    title: Find what the database is short of
    action: aws.rds.diagnose
    with: { database: "${params.database}", metric: "${params.metric}", growPercent: "${params.percent}" }

decide:
  - id: database
    when: '!steps.db.growth.possible && !("storage" in steps.db.causes)'
    run: db-sessions-check
    with: { database: "${params.database}" }
  - id: manual
    when: "!steps.db.growth.possible"
    finish: { outcome: handed-over, finding: true }
  - set: { size: steps.db.growth }
  - id: finding
    when: run.mode == "diagnose"
    finish: { fix: 'Grow the storage of ${steps.db.instance} to ${vars.size.to} GiB',
              outcome: done, finding: true, message: "This run would grow the storage to ${vars.size.to} GiB." }

protect:
  - id: before
    action: aws.call
    with: { service: rds, operation: DescribeDBInstances, params: { dbInstanceIdentifier: "${steps.db.instance}" } }
    keep: { count: size(result.dbInstances) }
    evidence: The DB instance before its storage grows

act:
  - id: grow
    title: Grow the storage of ${steps.db.instance}
    gate: >-
      Grow the storage of ${steps.db.instance} from ${vars.size.from} to ${vars.size.to} GiB? It stays available, but the storage can
      never shrink, and RDS may refuse another change for six hours. ${steps.db.finding.en}
    guards:                               # applyImmediately would also apply a change that became pending meanwhile
      - db-storage-short: { database: "${steps.db.instance}", metric: "${params.metric}", size: "${vars.size.from}" }
    risk: irreversible
    action: aws.call
    with:
      service: rds
      operation: ModifyDBInstance
      params:
        dbInstanceIdentifier: ${steps.db.instance}
        allocatedStorage: ${vars.size.to}
        iops: ${optional.ofNonZeroValue(vars.size.iops)}
        maxAllocatedStorage: ${optional.ofNonZeroValue(vars.size.autoscalingLimit)}
        applyImmediately: true
    probe:
      action: aws.call
      with: { service: rds, operation: DescribeDBInstances, params: { dbInstanceIdentifier: "${steps.db.instance}" } }
      happened: result.dbInstances.exists(i, max([i.allocatedStorage, i.pendingModifiedValues.allocatedStorage]) >= vars.size.to)
    undo: { none: RDS cannot shrink storage. }

verify:
  - id: grown
    title: RDS has applied the new size
    action: aws.call
    with: { service: rds, operation: DescribeDBInstances, params: { dbInstanceIdentifier: "${steps.db.instance}" } }
    keep:
      size: result.dbInstances[0].allocatedStorage
      status: result.dbInstances[0].dbInstanceStatus
    until: result.size >= vars.size.to && result.status in ["available", "storage-optimization"]
    status: ${result.size} GiB, status ${result.status}
    within: 1h
  - id: free
    title: CloudWatch shows the free space
    action: aws.metric
    with: { namespace: AWS/RDS, metric: FreeStorageSpace, dimensions: { DBInstanceIdentifier: "${steps.db.instance}" } }
    keep: { found: result.found, gib: int(result.value / quantity("1Gi")) }
    until: result.found && result.gib * 2 >= vars.size.to - vars.size.from
    status: '${result.found ? fill("{0} GiB are free", result.gib) : "CloudWatch has no value"}'
    within: 20m
  - id: done
    finish:
      outcome: done
      message: >-
        ${steps.db.instance} has ${vars.size.to} GiB, of which ${steps.free.gib} are free. Put the size into its Terraform or
        CloudFormation, and find out what filled it.
