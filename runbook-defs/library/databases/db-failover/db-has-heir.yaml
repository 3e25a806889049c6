guard: db-has-heir
title: An up-to-date replica can take over, and there is a backup
parameters:
  database: { type: name, description: Its identifier }
  isCluster: { type: bool, description: The identifier is that of a cluster }
  writer: { type: string, description: The instance that must still be the writer }
  failoverTarget: { type: string, description: The failover target }
  maxLagMillis: { type: int, default: 5000, description: The maximum replication lag }
  despite: { type: list, of: string, default: [], description: "Accepted: unknown-lag, no-backup, pending-change" }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
limits:
  maxBackupAge: { type: duration, default: 1h, min: 10m, max: 1d, description: How old the latest restorable time may be }
steps:
  - id: db
    action: aws.rds.database
    with: { database: "${params.database}", isCluster: "${params.isCluster}", failoverTarget: "${params.failoverTarget}",
            maxBackupAge: "${limits.maxBackupAge}", region: "${params.region}" }
  - set: { risks: "steps.db.risks.filter(risk, !(risk in params.despite))" }    # those that were not accepted
  - assert: steps.db.writer == params.writer
    message: The database has failed over already; ${steps.db.writer} is now the writer. Abort this run.
  - assert: steps.db.status in ["available", "backing-up", "storage-optimization"]
    message: ${params.database} is busy (${steps.db.status}).
  - assert: steps.db.failoverTarget != ""
    message: ${params.failoverTarget} is no longer an available replica.
  - assert: steps.db.lagMillis <= params.maxLagMillis
    message: ${params.failoverTarget} is ${steps.db.lagMillis} ms behind; the limit is ${params.maxLagMillis}.
  - assert: '!("no-backup" in vars.risks)'
    message: >-
      ${params.database} has no backup of the last ${limits.maxBackupAge} (latest: ${steps.db.restorable}).
      To accept that, abort and start again with no-backup in "despite".
  - assert: '!("unknown-lag" in vars.risks)'
    message: >-
      The lag of ${params.failoverTarget} is unknown; a writer that hangs can stop that metric. A replica that is behind takes
      longer to take over. To accept that, abort and start again with unknown-lag in "despite".
  - assert: '!("pending-change" in vars.risks)'
    message: >-
      ${params.database} has a modification pending.
      To accept that, abort and start again with pending-change in "despite".
