guard: db-has-heir
title: An up-to-date replica can take over, and there is a backup
parameters:
  database: { type: name, description: Its identifier }
  isCluster: { type: bool, description: The identifier is that of a cluster }
  writer: { type: string, description: The instance that must still be the writer }
  failoverTarget: { type: string, formerly: heir, description: The failover target }
  maxLagMillis: { type: int, default: 5000, description: The maximum replication lag }
  despite: { type: list, of: string, default: [], description: "Accepted: unknown-lag, no-backup, pending-change" }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: db
    run: db-state
    with: { database: "${params.database}", isCluster: "${params.isCluster}", heir: "${params.failoverTarget}",
            region: "${params.region}" }
  - assert: steps.db.writer == params.writer
    message: The database has failed over already; ${steps.db.writer} is now the writer. Abort this run.
  - assert: steps.db.status in ["available", "backing-up", "storage-optimization"]
    message: ${params.database} is busy (${steps.db.status}).
  - assert: steps.db.heir != ""
    message: ${params.failoverTarget} is no longer an available replica.
  - assert: steps.db.lagMillis <= params.maxLagMillis
    message: ${params.failoverTarget} is ${steps.db.lagMillis} ms behind; the limit is ${params.maxLagMillis}.
  - assert: steps.db.restorable > now - duration("1h") || "no-backup" in params.despite
    message: >-
      ${params.database} has no backup of the last hour (latest: ${steps.db.restorable}).
      To accept that, abort and start again with no-backup in "despite".
  - assert: steps.db.lagMillis >= 0 || "unknown-lag" in params.despite
    message: >-
      The lag of ${params.failoverTarget} is unknown; a writer that hangs can stop that metric. A replica that is behind takes
      longer to take over. To accept that, abort and start again with unknown-lag in "despite".
  - assert: '!steps.db.pending || "pending-change" in params.despite'
    message: >-
      ${params.database} has a modification pending.
      To accept that, abort and start again with pending-change in "despite".
