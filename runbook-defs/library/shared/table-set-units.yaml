block: table-set-units
title: Set the capacity units of a table or index
# Deprecated: it keeps working for the runbooks of teams, but is no longer improved.
region: ${params.region}
parameters:
  table: { type: string, description: Its name }
  index: { type: string, description: A global secondary index; empty for the table }
  from: { type: list, of: int, description: Reads and writes now }
  to: { type: list, of: int, description: Reads and writes afterwards }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: ofTable
    title: Set the units of the table
    when: params.index == ""
    action: aws.call
    with: { service: dynamodb, operation: UpdateTable,
            params: { tableName: "${params.table}",
                      provisionedThroughput: { readCapacityUnits: "${params.to[0]}", writeCapacityUnits: "${params.to[1]}" } } }
    undo:
      - id: tableBack
        title: Set the units of the table back
        action: aws.call
        with: { service: dynamodb, operation: UpdateTable,
                params: { tableName: "${params.table}", provisionedThroughput: {
                          readCapacityUnits: "${params.from[0]}", writeCapacityUnits: "${params.from[1]}" } } }
  - id: ofIndex
    title: Set the units of the index
    when: params.index != ""
    action: aws.call
    with: { service: dynamodb, operation: UpdateTable,
            params: { tableName: "${params.table}", globalSecondaryIndexUpdates: [ { update: { indexName: "${params.index}",
                      provisionedThroughput: { readCapacityUnits: "${params.to[0]}", writeCapacityUnits: "${params.to[1]}" } } } ] } }
    undo:
      - id: indexBack
        title: Set the units of the index back
        action: aws.call
        with: { service: dynamodb, operation: UpdateTable,
                params: { tableName: "${params.table}", globalSecondaryIndexUpdates: [ { update: {
                          indexName: "${params.index}", provisionedThroughput: {
                          readCapacityUnits: "${params.from[0]}", writeCapacityUnits: "${params.from[1]}" } } } ] } }
