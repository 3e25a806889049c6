block: db-cache-state
title: Find the primary of an ElastiCache group and its failover target
region: ${params.region}
parameters:
  group: { type: name, description: Id of the replication group }
  failoverTarget: { type: string, description: The failover target; empty for a replica in another zone }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: group
    action: aws.call
    with: { service: elasticache, operation: DescribeReplicationGroups,
            params: { replicationGroupId: "${params.group}" } }
    keep:
      status: result.replicationGroups[0].status
      sharded: result.replicationGroups[0].clusterEnabled
      automatic: result.replicationGroups[0].automaticFailover == "enabled"
      multiAz: result.replicationGroups[0].multiAZ == "enabled"
      members: flatten(result.replicationGroups[0].nodeGroups.map(g, g.nodeGroupMembers))
  - set:
      primaries: steps.group.members.filter(m, m.currentRole == "primary")
      replicas: steps.group.members.filter(m, m.currentRole == "replica" && params.failoverTarget in ["", m.cacheClusterId])
  - set:
      failoverTarget: >-
        (vars.replicas.filter(m, vars.primaries.all(p, p.preferredAvailabilityZone != m.preferredAvailabilityZone))
        + vars.replicas).map(m, m.cacheClusterId)[?0].orValue("")
  - id: delay
    when: vars.failoverTarget != ""
    action: aws.metric
    with: { namespace: AWS/ElastiCache, metric: ReplicationLag, statistic: Maximum,
            dimensions: { CacheClusterId: "${vars.failoverTarget}" } }
    keep: { millis: "result.found ? int(result.value * 1000.0) : -1" }
outputs:
  status: steps.group.status
  sharded: steps.group.sharded
  automatic: steps.group.automatic
  multiAz: steps.group.multiAz
  primary: vars.primaries.map(m, m.cacheClusterId).join("")
  heir: vars.failoverTarget                         # empty if nobody can take over
  lagMillis: steps.delay.millis.orValue(-1)   # below 0 if it is unknown
