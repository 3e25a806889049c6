runbook: nosql-capacity-recover
title: Give a throttled DynamoDB table or a full cache more capacity
category: databases
owner: "@platform-sre"
summary: >-
  Makes one change after approval, which stays and costs more: it doubles the read or write capacity of a table or
  index, or moves the nodes of an ElastiCache replication group to the next size. It reports when more capacity would
  not help, for example with a hot key. On-demand tables, Memcached, serverless caches, shards and scaling back down
  need manual work.
symptoms:
  - DynamoDB is throttled
  - ProvisionedThroughputExceededException
  - Redis or Valkey in ElastiCache runs out of memory
  - cache evicts keys
# Changes: the units of a table or index, or the minimum of its auto scaling (table-capacity-double), which can be undone;
#          or the node type of a cache (cache-scale-up), which cannot.
# Asks:    once, before that change.
# Refuses: an index that does not exist; a node that is in no replication group or is being changed. It hands over if a key is
#          hot, the table is on demand or at maxUnits, or the cache has memory left, no data or no larger size. It ends if the
#          table is not throttled.
target: account
region: ${params.region}
premise:                                  # checked again after approval; if false, the run ends
  - alarm-fires: { alarm: "${params.alarm}" }
parameters:
  table: { type: string, default: "", max: 255, description: The DynamoDB table }
  index: { type: string, default: "", max: 255, description: Its global secondary index if that is throttled }
  maxUnits: { type: int, default: 10000, min: 1, max: 80000, description: The maximum capacity units that it may set }
  cacheNode: { type: string, default: "", max: 63, description: "Or a node of ElastiCache, such as sessions-001" }
  alarm: { type: string, default: "", max: 255, description: The CloudWatch alarm that shows the problem }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
triggers:
  - source: any
    when: alert.failure == "table-throttled" && alert.object.resourceType == "table"
    target: ${alert.object.account}
    with: { table: "${alert.object.resource}", index: "${alert.labels.?GlobalSecondaryIndexName}",
            alarm: "${alert.object.?alarm}", region: "${alert.object.?region}" }
    start: propose
  - source: any
    when: alert.failure == "cache-overloaded" && alert.object.resourceType == "elasticache"
    target: ${alert.object.account}
    with: { cacheNode: "${alert.object.resource}", alarm: "${alert.object.?alarm}", region: "${alert.object.?region}" }
    start: propose

steps:
  - assert: (params.table == "") != (params.cacheNode == "")
    message: Specify either "table" or "cacheNode".
  - id: table
    title: Check the table, and double its capacity after approval
    when: params.table != ""
    run: table-capacity-double
    with: { table: "${params.table}", index: "${params.index}", maxUnits: "${params.maxUnits}" }
  - id: cache
    title: Check the cache, and scale up its nodes after approval
    when: params.cacheNode != ""
    run: cache-scale-up
    with: { node: "${params.cacheNode}" }
  - { id: calm, run: alarm-calms, with: { alarm: "${params.alarm}" } }
  - finish:
      outcome: done
      message: >-
        ${params.table}${params.cacheNode} has more capacity.${params.alarm == "" ? " Whether that is enough was NOT checked: watch its
        metrics." : ""} Make the same change in its source code, or lower it after a quiet day.
