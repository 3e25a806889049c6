guard: db-has-heir
title: A replica that is up to date can take over, and there is a backup
parameters:
  database: { type: name, description: Its identifier }
  isCluster: { type: bool, description: The identifier is that of a cluster }
  writer: { type: string, description: Who must still be the writer }
  heir: { type: string, description: Who is to take over }
  maxLagMillis: { type: int, default: 5000, description: How far it may be behind }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: db
    run: db-state
    with: { database: "${params.database}", isCluster: "${params.isCluster}", heir: "${params.heir}",
            region: "${params.region}" }
  - assert: steps.db.writer == params.writer
    message: The database has failed over already; ${steps.db.writer} writes now. Abort this run.
  - assert: steps.db.status in ["available", "backing-up", "storage-optimization"] && !steps.db.pending
    message: ${params.database} is busy (${steps.db.status}) or has a modification pending.
  - assert: steps.db.heir != ""
    message: ${params.heir} is no longer an available replica.
  - assert: steps.db.lagMillis >= 0 && steps.db.lagMillis <= params.maxLagMillis
    message: ${params.heir} is ${steps.db.lagMillis} ms behind (below 0 is unknown); allowed are ${params.maxLagMillis}.
  - assert: steps.db.restorable > now - duration("1h")
    message: The backup of ${params.database} ends at ${steps.db.restorable}, more than an hour ago.
