runbook: db-failover
title: Fail a database over to its replica
category: databases
owner: "@platform-sre"
summary: >-
  For RDS, Aurora, DocumentDB and Neptune. Finds the writer and the best replica and, after approval, fails over once. All connections
  break, usually for a minute or two. It never fails back. A global database moves to another region instead, and loses writes only with
  allowDataLoss. For ElastiCache without cluster mode it promotes a replica: unreplicated writes are lost, and automatic failover is off
  during the change. MemoryDB fails over by itself, so the runbook only waits for that; it starts a MemoryDB failover only in a drill.
symptoms: [database does not answer, writer hangs, database connections time out]
# Changes: the writer, once. This file does so for a cluster or an instance; each other kind has a block of its own.
# Asks:    once, before that change. The guard db-has-heir then checks again, and holds the run if the writer has changed, the
#          replica is gone or too far behind, or there is a risk that "despite" does not accept.
# Refuses: a database that is starting or being created; one whose replica would have the same problem; a member that only
#          reads; a database without an available replica. It ends without a change if RDS is failing over already.
target: account
region: ${params.region}
premise:                                  # checked again after approval; if false, the run ends
  - alarm-fires: { alarm: "${params.alarm}" }
parameters:
  database: { type: name, description: Its identifier in AWS }
  kind: { type: string, default: cluster, choices: [cluster, instance, global, elasticache, memorydb], description: The kind of database }
  region: { type: string, default: "", description: "Empty for the target's region; for a global database, the region that takes over" }
  failoverTarget: { type: string, default: "", max: 63, description: The reader to promote; empty picks the best one. RDS for MySQL chooses by itself }
  maxLagMillis: { type: int, default: 5000, min: 0, max: 600000, description: The maximum lag of that reader; not used for a global database }
  despite: { type: list, of: string, default: [], max: 3,
             description: "Fail over despite any of unknown-lag, no-backup, pending-change; approvers see it" }
  allowDataLoss: { type: bool, default: false, description: For a global database whose primary region is down }
  alarm: { type: string, default: "", max: 255, description: The CloudWatch alarm that shows the problem }
  steady: { type: duration, default: 10m, min: 5s, max: 15m, description: How long a cluster or instance must stay available; not for other kinds }
  probeSchema: { type: string, default: "", description: The database in which to test a write on a cluster or instance; empty skips the test }
  probeHost: { type: string, optional: true, description: "The host that applications connect to, if it is a proxy" }
  probeLogin: { type: secret, default: "secret:env/DB_PROBE_LOGIN", description: User and password for that write }
limits:
  maxBackupAge: { from: db-has-heir }
triggers:                                 # "start: propose" diagnoses, and a responder may then execute; no "start" only diagnoses
  - source: any                           # not replica lag: a replica that lags is the one not to promote
    when: >-
      alert.failure in ["db-overloaded", "db-connections"] && alert.object.resourceType.startsWith("rds-")
      && alert.labels.?Role.or(alert.labels.?role).orValue("").upperAscii() != "READER"
    target: ${alert.object.account}
    with: { database: "${alert.object.resource}", kind: '${alert.object.resourceType.replace("rds-", "")}',
            alarm: "${alert.object.?alarm}", region: "${alert.object.?region}" }
    start: propose
  - source: eventbridge                   # not "failover": then RDS does it already
    when: alert.name in ["RDS DB Cluster Event", "RDS DB Instance Event"] && "failure" in alert.detail.EventCategories
    target: ${alert.account}
    with: { database: "${alert.detail.SourceIdentifier}", kind: '${alert.name.contains("Cluster") ? "cluster" : "instance"}', region: "${alert.region}" }
    start: propose
  - source: health                        # only diagnoses, and only if the issue names the database
    when: alert.labels.category == "issue" && alert.labels.entity.matches(":rds:.*:(db|cluster):|:elasticache:.*:replicationgroup:")
    target: ${alert.account}
    with: { database: '${alert.labels.entity.split(":")[6]}', region: '${alert.labels.entity.split(":")[3]}',
            kind: '${{"db": "instance", "cluster": "cluster", "replicationgroup": "elasticache"}[alert.labels.entity.split(":")[5]]}' }

steps:                                    # a false assert undoes and ends the run; a false guard or a late "within" holds the run
  # Other kinds of database.
  - id: global
    title: Move the global database to another region after approval, and end the run
    when: params.kind == "global"
    run: db-region-switch
    with: { database: "${params.database}", allowDataLoss: "${params.allowDataLoss}" }
  - id: cache                             # needs approval, and ends the run
    when: params.kind == "elasticache"
    run: db-cache-promote
    with: { group: "${params.database}", failoverTarget: "${params.failoverTarget}", maxLagMillis: "${params.maxLagMillis}",
            lagMayBeUnknown: "${'unknown-lag' in params.despite}" }
  - id: memory                            # ends the run
    when: params.kind == "memorydb"
    run: db-memory-await
    with: { cluster: "${params.database}" }

  # Diagnose.
  - id: despiteKnown
    assert: params.despite.all(word, word in ["unknown-lag", "no-backup", "pending-change"])
    message: '"despite" is "${params.despite.join(", ")}", but takes only unknown-lag, no-backup and pending-change.'
  - { id: around, run: preflight, with: { service: RDS } }
  - id: db
    action: aws.rds.database
    with: { database: "${params.database}", isCluster: "${params.kind == 'cluster'}", failoverTarget: "${params.failoverTarget}",
            maxBackupAge: "${limits.maxBackupAge}" }
  - set:
      failoverTarget: steps.db.failoverTarget
      risks: steps.db.risks.filter(risk, !(risk in params.despite))    # those that were not accepted
      rdsChooses: steps.db.isCluster && steps.db.engine == "mysql"     # a cluster of RDS for MySQL takes no failover target
      serving: '["available", "backing-up", "storage-optimization"]'
      notUpYet: '[steps.db.status, steps.db.writerStatus].filter(status, status in ["starting", "creating"])'
  - id: events
    action: aws.call
    with: { service: rds, operation: DescribeEvents, limit: 1000, complete: true,
            params: { sourceIdentifier: "${steps.db.name}", duration: 120,
                      sourceType: '${steps.db.isCluster ? "db-cluster" : "db-instance"}' } }
    evidence: Events of RDS in the last two hours
    keep: { last: 'max(result.events.map(e, string(e.date) + " " + e.message) + [""])' }
    on-failure: continue                  # RDS keeps them for 14 days, and the failover is more urgent

  # Where a failover does not help.
  - when: steps.db.status in ["failing-over", "rebooting"]
    finish: { outcome: no-action, message: "${steps.db.name} is ${steps.db.status} already. Check again in five minutes." }
  - id: up
    assert: size(vars.notUpYet) == 0
    message: ${steps.db.name} or its writer is still ${vars.notUpYet[0]}. A failover does not help; wait until it is available.
  - assert: '!steps.db.status.matches("storage-full|incompatible|inaccessible|stop")'
    message: ${steps.db.name} is ${steps.db.status}. A replica would have the same problem; fix that cause.
  - assert: params.database in [steps.db.name, steps.db.writer]
    message: ${params.database} only reads in ${steps.db.name}. A failover does not help; reboot or replace that reader.
  - assert: vars.failoverTarget != ""
    message: >-
      ${steps.db.name} has no available replica, or not the one that you specified. Add one, or restore
      ${int(steps.db.restorable) > 0 ? "the backup, which is current up to " + string(steps.db.restorable) : "a snapshot"}.
  - id: findingRisky
    when: run.mode == "diagnose" && (size(vars.risks) > 0 || steps.db.lagMillis > params.maxLagMillis)
    finish:
      outcome: done
      message: >-
        ${steps.db.name} is ${steps.db.status}. It would NOT fail over to ${vars.failoverTarget} in its current state.
        That replica is ${steps.db.lagInWords.en}; the limit is ${params.maxLagMillis} ms.${
        "no-backup" in vars.risks ? " The latest backup is too old, or there is none." : ""}${
        "pending-change" in vars.risks ? " A modification is pending." : ""} Check that first.${
        size(vars.risks) > 0 ? " To accept it, start with despite=" + vars.risks.join(",") + "." : ""}
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Fail ${steps.db.name} over to ${vars.failoverTarget}
      message: >-
        ${steps.db.name} (${steps.db.engine}) is ${steps.db.status}, and ${steps.db.writer} is the writer.
        It would fail over to ${vars.failoverTarget}, which is ${steps.db.lagInWords.en}.
        Last event: ${listed(steps.events.last.orValue("could not be read"), "none in two hours")}.
        Open issues of AWS: ${listed(steps.around.awsIssues, "none known")}.
        Check slow queries and long transactions first: load follows the writer.${
        vars.rdsChooses ? " RDS for MySQL chooses by itself, and may take another reader." : ""}

  # Change. If the answer of RDS is lost, Tasuki itself holds the run and asks whether it happened, so it never fails over twice.
  - id: failover
    title: Fail ${steps.db.name} over
    gate: >-
      Fail ${steps.db.name} over from ${steps.db.writer} to ${vars.failoverTarget} (${steps.db.lagInWords.en})?
      All connections break, and open transactions are rolled back. Risks accepted: ${listed(params.despite, "none")}.${
      steps.db.isCluster ? "" : " The instance is rebooted, which also applies parameters that wait for a reboot."}${
      vars.rdsChooses ? " RDS for MySQL chooses by itself, and may take another reader, whose lag was not read." : ""}
    lock: database/${steps.db.name}
    guards:
      - db-has-heir: { database: "${steps.db.name}", isCluster: "${steps.db.isCluster}", writer: "${steps.db.writer}",
                       failoverTarget: "${vars.failoverTarget}", maxLagMillis: "${params.maxLagMillis}",
                       despite: "${params.despite}" }
    steps:
      - when: steps.db.isCluster
        steps:
          - id: promote
            title: Fail over the cluster ${steps.db.name}
            action: aws.call
            with: { service: rds, operation: FailoverDBCluster,
                    params: { dbClusterIdentifier: "${steps.db.name}",
                              targetDBInstanceIdentifier: "${vars.rdsChooses ? optional.none() : optional.of(vars.failoverTarget)}" } }
            undo: { none: "Failing back causes another outage, so it is a separate run." }
          - id: promoted
            title: Another member is the writer, and ${steps.db.writer} is a reader
            action: aws.call
            with: { service: rds, operation: DescribeDBClusters,
                    params: { dbClusterIdentifier: "${steps.db.name}" } }
            keep:
              status: result.dbClusters[0].status
              writers: result.dbClusters[0].dbClusterMembers.filter(m, m.isClusterWriter).map(m, m.dbInstanceIdentifier)
              readers: result.dbClusters[0].dbClusterMembers.filter(m, !m.isClusterWriter).map(m, m.dbInstanceIdentifier)
            until: result.status in vars.serving && size(result.writers) > 0 && steps.db.writer in result.readers
            status: 'the cluster is ${result.status}; writer: ${listed(result.writers, "none")}'
            every: 10s
            stable: ${params.steady}
            within: 30m
      - when: "!steps.db.isCluster"
        steps:
          - id: reboot
            title: Reboot ${steps.db.name} onto its standby
            action: aws.call
            with: { service: rds, operation: RebootDBInstance,
                    params: { dbInstanceIdentifier: "${steps.db.name}", forceFailover: true } }
            undo: { none: "Failing back causes another outage, so it is a separate run." }
          - id: moved                     # RDS shows the new zone some minutes late
            title: ${steps.db.name} is available outside ${steps.db.writer}
            action: aws.call
            with: { service: rds, operation: DescribeDBInstances,
                    params: { dbInstanceIdentifier: "${steps.db.name}" } }
            keep: { status: "result.dbInstances[0].dbInstanceStatus", zone: "result.dbInstances[0].availabilityZone" }
            until: result.status in vars.serving && result.zone != steps.db.writer
            status: the instance is ${result.status} in ${result.zone}
            stable: ${params.steady}
            within: 30m

  # Verify.
  - id: writable
    when: params.probeSchema != ""
    run: db-writable
    with: { engine: "${steps.db.engine}", host: "${params.probeHost.orValue(steps.db.host)}", port: "${steps.db.port}",
            schema: "${params.probeSchema}", login: "${params.probeLogin}" }
  - id: calm
    title: The alarm is OK again
    when: params.alarm != "" && params.database == steps.db.name    # one on the old writer says nothing now
    action: aws.call
    with: { service: cloudwatch, operation: DescribeAlarms,
            params: { alarmNames: ["${params.alarm}"], alarmTypes: [MetricAlarm, CompositeAlarm] } }
    keep: { states: "result.metricAlarms.map(a, a.stateValue) + result.compositeAlarms.map(a, a.stateValue)" }
    until: result.states == ["OK"]
    status: the alarm is ${listed(result.states, "not found")}
    within: 20m
  - finish:
      outcome: done
      message: >-
        ${steps.db.name} has failed over.${params.probeSchema == "" ? " No write was tested." : ""}
        Restart clients that still write to ${steps.db.writer}.
