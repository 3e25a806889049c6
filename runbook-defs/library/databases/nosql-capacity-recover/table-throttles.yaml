block: table-throttles
title: Read the throttling and capacity of a table or index
region: ${params.region}
parameters:
  table: { type: string, description: Its name }
  index: { type: string, description: A global secondary index; empty for the table }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: described
    action: aws.call
    with: { service: dynamodb, operation: DescribeTable,
            params: { tableName: "${params.table}" } }
    evidence: The table before its change
    keep:
      indexes: result.table.globalSecondaryIndexes.map(i, i.indexName)
      reads: >-                           # of the index, or else of the table
        result.table.globalSecondaryIndexes.filter(i, i.indexName == params.index)
        .map(i, i.provisionedThroughput.readCapacityUnits)[?0].orValue(result.table.provisionedThroughput.readCapacityUnits)
      writes: >-
        result.table.globalSecondaryIndexes.filter(i, i.indexName == params.index)
        .map(i, i.provisionedThroughput.writeCapacityUnits)[?0].orValue(result.table.provisionedThroughput.writeCapacityUnits)
  - assert: params.index in [""] + steps.described.indexes
    message: ${params.table} has no global secondary index ${params.index}.
  - set:
      dimensions: >-
        params.index == "" ? {"TableName": params.table} : {"TableName": params.table, "GlobalSecondaryIndexName": params.index}
  - id: reads
    action: aws.metric
    with: { namespace: AWS/DynamoDB, metric: ReadThrottleEvents, statistic: Sum, dimensions: "${vars.dimensions}" }
  - id: writes
    action: aws.metric
    with: { namespace: AWS/DynamoDB, metric: WriteThrottleEvents, statistic: Sum, dimensions: "${vars.dimensions}" }
  - set: { side: 'steps.reads.sum > steps.writes.sum ? "Read" : "Write"' }
  - id: partition                         # those that one partition refused, whatever the table has
    action: aws.metric
    with: { namespace: AWS/DynamoDB, metric: "${vars.side}KeyRangeThroughputThrottleEvents", statistic: Sum,
            dimensions: "${vars.dimensions}" }
outputs:                                  # DynamoDB has data for these metrics only while it throttles
  side: vars.side
  count: 'steps.reads.found || steps.writes.found ? int(max([steps.reads.sum, steps.writes.sum])) : 0'    # in 15 minutes
  hot: steps.partition.found && steps.partition.sum * 2.0 > max([steps.reads.sum, steps.writes.sum])
  reads: steps.described.reads    # 0 on demand
  writes: steps.described.writes
  indexes: steps.described.indexes
