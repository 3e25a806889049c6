block: db-region-switch
title: Move the writer of an Aurora global database to another region
summary: After approval, switches regions and ends the run. Give the region that takes over, since the other one may be down.
# Refuses: a database that is being created, is switching already, or has no secondary cluster in that region.
region: ${params.region}
parameters:
  database: { type: name, description: The global cluster }
  allowDataLoss: { type: bool, description: Do not wait for the old primary }
  region: { type: string, description: The region that takes over }
steps:
  - id: regions
    action: aws.call
    with: { service: rds, operation: DescribeGlobalClusters,
            params: { globalClusterIdentifier: "${params.database}" } }
    evidence: The members before the switch
    keep:
      status: result.globalClusters[0].status
      busy: result.globalClusters[0].failoverState.status != ""
      writer: result.globalClusters[0].globalClusterMembers.filter(m, m.isWriter).map(m, m.dbClusterArn).join("")
      failoverTarget: >-
        result.globalClusters[0].globalClusterMembers
        .filter(m, !m.isWriter && m.dbClusterArn.split(":")[3] == params.region).map(m, m.dbClusterArn).join("")
  - assert: "!steps.regions.busy"
    message: ${params.database} is switching already.
  - assert: steps.regions.failoverTarget != ""
    message: ${listed(steps.regions.writer, "No cluster")} is the writer. Set "region" to the region of the secondary cluster that should take over.
  - id: up
    assert: '!(steps.regions.status in ["starting", "creating"])'
    message: ${params.database} is still ${steps.regions.status}. A switch does not help; wait until it is available.
  - id: behind
    action: aws.metric
    with: { namespace: AWS/RDS, metric: AuroraGlobalDBReplicationLag, statistic: Maximum,
            dimensions: { DBClusterIdentifier: "${steps.regions.failoverTarget.split(':')[6]}" } }
    keep: { millis: 'result.found ? string(int(result.value)) + " ms" : ""' }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Promote ${steps.regions.failoverTarget}
      message: >-
        ${steps.regions.writer} is the writer. It would promote ${steps.regions.failoverTarget}, which is ${listed(steps.behind.millis, "an
        unknown time")} behind. Check whether applications can reach that region, and whether both have the same engine version.
  - lock: database/${params.database}
    steps:
      - id: switchover
        title: Switch to ${params.region} without losing writes
        when: "!params.allowDataLoss"
        gate: Make ${steps.regions.failoverTarget} the writer? Writes pause until it has caught up (${listed(steps.behind.millis, "an unknown time")}).
        action: aws.call
        with: { service: rds, operation: SwitchoverGlobalCluster,    # unlike a failover, it is sent to the region of the writer
                region: "${steps.regions.writer.split(':')[?3].orValue(params.region)}",
                params: { globalClusterIdentifier: "${params.database}",
                          targetDbClusterIdentifier: "${steps.regions.failoverTarget}" } }
        undo: { none: Switching back is a new run. }
      - id: force
        title: Fail over to ${params.region} and lose unreplicated writes
        when: params.allowDataLoss
        gate: Make ${steps.regions.failoverTarget} the writer, and lose the writes that it lacks (${listed(steps.behind.millis, "an unknown time")})?
        action: aws.call
        with:
          service: rds
          operation: FailoverGlobalCluster
          params:
            globalClusterIdentifier: ${params.database}
            targetDbClusterIdentifier: ${steps.regions.failoverTarget}
            allowDataLoss: true
        undo: { none: Writes that were not replicated are lost. }
      - id: switched
        action: aws.call
        with: { service: rds, operation: DescribeGlobalClusters,
                params: { globalClusterIdentifier: "${params.database}" } }
        evidence: The members after the switch
        keep:
          states: result.globalClusters.map(g, g.status)
          writers: flatten(result.globalClusters.map(g, g.globalClusterMembers)).filter(m, m.isWriter).map(m, m.dbClusterArn)
        until: result.states == ["available"] && steps.regions.failoverTarget in result.writers
        status: 'the database is ${listed(result.states, "-")}; writer: ${listed(result.writers, "none")}'
        within: 30m
  - finish:
      outcome: done
      message: ${steps.regions.failoverTarget} is now the writer. No write was tested. Repoint clients that use a regional endpoint.
