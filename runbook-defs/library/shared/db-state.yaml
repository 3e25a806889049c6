block: db-state
title: Find the writer of a database and its failover target
# Deprecated: it keeps working for the runbooks of teams, but is no longer improved.
summary: >-
  Reads a cluster of Aurora, RDS, DocumentDB or Neptune, or an RDS instance. For a member of a cluster it reads
  the cluster. Writer and standby of a Multi-AZ instance have no names, so their zones stand for them.
parameters:
  database: { type: name, description: Its identifier }
  isCluster: { type: bool, description: The identifier is that of a cluster }
  failoverTarget: { type: string, formerly: heir, default: "", description: The failover target; empty for the best reader }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
limits:
  maxBackupAge: { from: db-has-heir }
steps:
  - id: read
    action: aws.rds.database
    with: { database: "${params.database}", isCluster: "${params.isCluster}", failoverTarget: "${params.failoverTarget}",
            maxBackupAge: "${limits.maxBackupAge}", region: "${params.region}" }
outputs:
  name: steps.read.name
  isCluster: steps.read.isCluster
  engine: steps.read.engine
  status: steps.read.status
  writer: steps.read.writer
  heir: steps.read.failoverTarget
  lagMillis: steps.read.lagMillis
  lagInWords: translated(steps.read.lagInWords.en)
  restorable: steps.read.restorable
  pending: steps.read.pending
  risks: steps.read.risks
  host: steps.read.host
  port: steps.read.port
