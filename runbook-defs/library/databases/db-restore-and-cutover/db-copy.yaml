block: db-copy
title: Restore a database under another name
summary: The copy stays, also after an undo.
parameters:
  database: { type: string, description: Its identifier }
  kind: { type: string, choices: [cluster, instance, table], description: The kind of database }
  name: { type: string, description: Of the copy }
  time: { type: timestamp, description: The point in time }
steps:
  - id: ofCluster
    title: Restore the cluster
    when: params.kind == "cluster"
    action: aws.rds.restore
    with: { kind: cluster, source: "${params.database}", name: "${params.name}", time: "${params.time}", within: 12h }
  - id: ofInstance
    title: Restore the instance
    when: params.kind == "instance"
    action: aws.rds.restore
    with: { kind: instance, source: "${params.database}", name: "${params.name}", time: "${params.time}", within: 12h }
  - id: ofTable
    title: Restore the table
    when: params.kind == "table"
    action: aws.call
    with: { service: dynamodb, operation: RestoreTableToPointInTime,
            params: { sourceTableName: "${params.database}", targetTableName: "${params.name}",
                      restoreDateTime: "${params.time}" } }
    undo: { none: The copy stays until someone deletes it. }
  - id: active
    title: The new table is ready
    when: params.kind == "table"
    action: aws.call
    with: { service: dynamodb, operation: DescribeTable,
            params: { tableName: "${params.name}" } }
    keep: { status: result.table.tableStatus }
    until: result.status == "ACTIVE"
    status: the table is ${result.status}
    every: 2m
    within: 12h
outputs:
  endpoint: steps.ofCluster.endpoint.orValue(steps.ofInstance.endpoint.orValue(""))
  differences: steps.ofCluster.differences.orValue([]) + steps.ofInstance.differences.orValue([])
