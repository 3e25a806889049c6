block: cache-scale-up
title: Move an ElastiCache replication group to the next node size after approval
summary: Ends the run in diagnose mode, and if larger nodes would not help.
region: ${params.region}
parameters:
  node: { type: string, description: One of its nodes }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
limits:
  cacheMemoryPercent: { type: number, default: 80, min: 50, max: 99,
                        description: The memory use in percent from which a cache is scaled up }
steps:
  - id: node
    action: aws.call
    with: { service: elasticache, operation: DescribeCacheClusters,
            params: { cacheClusterId: "${params.node}" } }
    evidence: The node before its change
    keep:
      group: result.cacheClusters[0].replicationGroupId
      size: result.cacheClusters[0].cacheNodeType
      idle: result.cacheClusters[0].cacheClusterStatus == "available"
  - assert: steps.node.group != "" && steps.node.idle
    message: ${params.node} is in no replication group, or is being changed already.
  - id: memory
    action: aws.metric
    with: { namespace: AWS/ElastiCache, metric: DatabaseMemoryUsagePercentage, statistic: Maximum,
            dimensions: { CacheClusterId: "${params.node}" } }
  - set:
      family: steps.node.size.substring(0, steps.node.size.lastIndexOf(".") + 1)    # such as "cache.r7g."
      ascending: '["small", "medium", "large", "xlarge", "2xlarge", "4xlarge", "8xlarge", "12xlarge", "16xlarge", "24xlarge"]'
  - id: sizes
    action: aws.call
    with: { service: elasticache, operation: ListAllowedNodeTypeModifications,
            params: { replicationGroupId: "${steps.node.group}" } }
    keep:                                 # the smallest larger one of the same family
      next: vars.ascending.map(name, vars.family + name).filter(name, name in result.scaleUpModifications)[?0].orValue("")
  - id: unmeasured
    when: "!steps.memory.found"
    finish:
      outcome: handed-over
      message: >-
        CloudWatch has no data on the memory of ${params.node}, so Tasuki cannot tell whether larger nodes would help. Check whether
        the node runs, and what INFO memory says.
  - when: steps.memory.max < limits.cacheMemoryPercent || steps.sizes.next == ""
    finish:
      outcome: handed-over
      message: >-
        ${params.node} (${steps.node.size}) uses ${int(steps.memory.max)} % of its memory. Next size:
        ${listed(steps.sizes.next, "none")}. Larger nodes only help memory, since one core runs all commands. Check the
        slow log and large keys, and add shards or replicas.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Change ${steps.node.group} to ${steps.sizes.next}
      finding:
        object: ${params.node}
        cause: 'The cache ${params.node} is running out of memory: ${int(steps.memory.max)} % is in use.'
        advice: Check keys without a time to live, and the maxmemory-policy.
        before: ${steps.node.size}
        after: ${steps.sizes.next}
      message: >-
        ${params.node} uses ${int(steps.memory.max)} % of its memory. It would change all nodes of ${steps.node.group} from
        ${steps.node.size} to ${steps.sizes.next}. Check keys without a time to live, and the maxmemory-policy.
  - id: enlarge
    title: Change ${steps.node.group} to ${steps.sizes.next}
    gate: >-
      Change all nodes of ${steps.node.group} from ${steps.node.size} to ${steps.sizes.next}? That about doubles their cost,
      applies pending changes too, and breaks connections for some seconds.
    lock: cache/${steps.node.group}
    action: aws.call
    with: { service: elasticache, operation: ModifyReplicationGroup,
            params: { replicationGroupId: "${steps.node.group}", cacheNodeType: "${steps.sizes.next}",
                      applyImmediately: true } }
    undo: { none: The data may no longer fit into smaller nodes. }
  - id: enlarged
    title: The new nodes serve
    action: aws.call
    with: { service: elasticache, operation: DescribeReplicationGroups,
            params: { replicationGroupId: "${steps.node.group}" } }
    keep:
      ready: result.replicationGroups.exists(g, g.status == "available" && g.cacheNodeType == steps.sizes.next)
      groups: result.replicationGroups.map(g, g.status + " " + g.cacheNodeType)
    until: result.ready
    status: 'state and node type of the group: ${listed(result.groups, "none")}'
    every: 1m
    within: 2h
