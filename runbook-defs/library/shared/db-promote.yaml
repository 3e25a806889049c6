block: db-promote
title: Fail a database over once, and wait for the new writer
# Deprecated: it keeps working for the runbooks of teams, but is no longer improved.
summary: The caller provides the gate, the lock and the guard db-has-heir.
region: ${params.region}
parameters:
  database: { type: name, description: Its identifier }
  isCluster: { type: bool, description: The identifier is that of a cluster }
  writer: { type: string, description: "The previous writer, or the previous zone of an instance" }
  failoverTarget: { type: string, formerly: heir, description: The reader to promote; empty lets RDS choose }
  steady: { type: duration, description: How long it must be available at the end }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - when: params.isCluster
    steps:
      - id: promote
        title: Fail over the cluster ${params.database}
        action: aws.call
        with:
          service: rds
          operation: FailoverDBCluster
          params:
            dbClusterIdentifier: ${params.database}
            targetDBInstanceIdentifier: ${optional.ofNonZeroValue(params.failoverTarget)}
        undo: { none: "Failing back causes another outage, so it is a separate run." }
      - id: promoted
        title: Another member is the writer, and ${params.writer} is a reader
        action: aws.call
        with: { service: rds, operation: DescribeDBClusters,
                params: { dbClusterIdentifier: "${params.database}" } }
        keep:
          status: result.dbClusters[0].status
          writers: result.dbClusters[0].dbClusterMembers.filter(m, m.isClusterWriter).map(m, m.dbInstanceIdentifier)
          readers: result.dbClusters[0].dbClusterMembers.filter(m, !m.isClusterWriter).map(m, m.dbInstanceIdentifier)
        until: result.status in ["available", "backing-up", "storage-optimization"] && size(result.writers) > 0 && params.writer in result.readers
        status: 'the cluster is ${result.status}; writer: ${listed(result.writers, "none")}'
        every: 10s
        stable: ${params.steady}
        within: 30m
  - when: "!params.isCluster"
    steps:
      - id: reboot                        # also applies parameters that wait for a reboot
        title: Reboot ${params.database} onto its standby
        action: aws.call
        with: { service: rds, operation: RebootDBInstance,
                params: { dbInstanceIdentifier: "${params.database}", forceFailover: true } }
        undo: { none: "Failing back causes another outage, so it is a separate run." }
      - id: moved                         # RDS shows the new zone some minutes late
        title: ${params.database} is available outside ${params.writer}
        action: aws.call
        with: { service: rds, operation: DescribeDBInstances,
                params: { dbInstanceIdentifier: "${params.database}" } }
        keep: { status: "result.dbInstances[0].dbInstanceStatus", zone: "result.dbInstances[0].availabilityZone" }
        until: result.status in ["available", "backing-up", "storage-optimization"] && result.zone != params.writer
        status: the instance is ${result.status} in ${result.zone}
        stable: ${params.steady}
        within: 30m
