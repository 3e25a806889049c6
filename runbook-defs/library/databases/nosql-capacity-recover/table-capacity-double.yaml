block: table-capacity-double
title: Double the read or write capacity of a table or index after approval
summary: Ends the run in diagnose mode, and if more capacity would not help.
region: ${params.region}
parameters:
  table: { type: string, description: Its name }
  index: { type: string, description: A global secondary index; empty for the table }
  maxUnits: { type: int, description: The maximum that it may set }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - { id: load, run: table-throttles,
      with: { table: "${params.table}", index: "${params.index}" } }
  - set:
      name: 'params.table + (params.index == "" ? "" : "/index/" + params.index)'
      dimension: '"dynamodb:" + (params.index == "" ? "table:" : "index:") + steps.load.side + "CapacityUnits"'
      units: 'steps.load.side == "Read" ? steps.load.reads : steps.load.writes'
  - set: { raised: "min([vars.units * 2, params.maxUnits])" }
  - set:                                  # DynamoDB takes both numbers, although only one changes
      reads: 'steps.load.side == "Read" ? vars.raised : steps.load.reads'
      writes: 'steps.load.side == "Read" ? steps.load.writes : vars.raised'
  - when: steps.load.count == 0
    finish:
      outcome: no-action
      message: >-
        ${vars.name} was not throttled in 15 minutes. An index can hold up the writes of its table: try "index" with
        each of its indexes (${listed(steps.load.indexes, "none")}).
  - id: hot
    when: steps.load.hot
    finish:
      outcome: handed-over
      finding:
        object: ${vars.name}
        harm: ${vars.name} was throttled ${counted(steps.load.count, "time")} in 15 minutes.
        cause: Too many requests go to one partition of the DynamoDB table ${vars.name}.
        advice: More capacity would not help. Find the key with Contributor Insights, and cache or spread it.
      message: >-
        ${vars.name} was throttled ${counted(steps.load.count, "time")} in 15 minutes. One partition is hot, so more capacity
        would not help. Find the key with Contributor Insights, and cache or spread it.
  - id: onDemand
    when: vars.units == 0
    finish:
      outcome: handed-over
      message: >-
        ${vars.name} was throttled ${counted(steps.load.count, "time")} in 15 minutes. It is on demand. Check its maximum
        throughput, its warm throughput and the quota of the account.
  - when: vars.raised <= vars.units
    finish:
      outcome: handed-over
      message: >-
        ${vars.name} was throttled ${counted(steps.load.count, "time")} in 15 minutes. It has as many units as maxUnits allows.
        Raise that, or slow the callers down.
  - id: scaling
    action: aws.call
    with: { service: application-autoscaling, operation: DescribeScalableTargets,
            params: { serviceNamespace: dynamodb, resourceIds: ["table/${vars.name}"],
                      scalableDimension: "${vars.dimension}" } }
    keep: { range: "flatten(result.scalableTargets.map(t, [t.minCapacity, t.maxCapacity]))" }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: 'Raise the ${steps.load.side == "Read" ? "read" : "write"} capacity of ${vars.name} to ${vars.raised}'
      finding:
        object: ${vars.name}
        harm: '${steps.load.count} ${steps.load.side == "Read" ? "reads" : "writes"} of ${vars.name} were throttled in 15 minutes.'
        cause: 'The DynamoDB table ${vars.name} gets more ${steps.load.side == "Read" ? "reads" : "writes"} than its capacity allows.'
        evidence:
          - Its capacity is ${counted(vars.units, "unit")}, and no single hot key explains the throttling.
        advice: Check who sends more than usual, and whether they retry without a pause.
        before: ${vars.units}
        after: ${vars.raised}
      message: >-
        ${steps.load.count} ${steps.load.side == "Read" ? "reads" : "writes"} of ${vars.name} were throttled in 15 minutes, and
        not by one hot key. It would raise its ${counted(vars.units, "unit")} to ${vars.raised}. Check who sends more than
        usual, and whether they retry without a pause.
  - id: raise
    title: Raise ${vars.name} to ${counted(vars.raised, "unit")}
    gate: >-
      Give ${vars.name} ${counted(vars.raised, "unit")} for ${steps.load.side == "Read" ? "reads" : "writes"} instead of ${vars.units}?
      The cost rises in proportion, and DynamoDB lets you lower them only a few times a day.
    lock: table/${params.table}
    steps:
      - id: scaled                        # auto scaling would revert what is set on the table itself
        title: Raise the minimum of its auto scaling
        when: size(steps.scaling.range) > 0
        action: aws.call
        with: { service: application-autoscaling, operation: RegisterScalableTarget,
                params: { serviceNamespace: dynamodb, resourceId: "table/${vars.name}",
                          scalableDimension: "${vars.dimension}",
                          minCapacity: "${vars.raised}", maxCapacity: "${max(steps.scaling.range + [vars.raised])}" } }
        undo:
          - id: scaledBack
            title: Set its auto scaling back
            action: aws.call
            with: { service: application-autoscaling, operation: RegisterScalableTarget,
                    params: { serviceNamespace: dynamodb, resourceId: "table/${vars.name}",
                              scalableDimension: "${vars.dimension}",
                              minCapacity: "${steps.scaling.range[0]}", maxCapacity: "${steps.scaling.range[1]}" } }
      - id: ofTable
        title: Set the units of the table
        when: size(steps.scaling.range) == 0 && params.index == ""
        action: aws.call
        with: { service: dynamodb, operation: UpdateTable,
                params: { tableName: "${params.table}",
                          provisionedThroughput: { readCapacityUnits: "${vars.reads}", writeCapacityUnits: "${vars.writes}" } } }
        undo:
          - id: tableBack
            title: Set the units of the table back
            action: aws.call
            with: { service: dynamodb, operation: UpdateTable,
                    params: { tableName: "${params.table}", provisionedThroughput: {
                              readCapacityUnits: "${steps.load.reads}", writeCapacityUnits: "${steps.load.writes}" } } }
      - id: ofIndex
        title: Set the units of the index
        when: size(steps.scaling.range) == 0 && params.index != ""
        action: aws.call
        with: { service: dynamodb, operation: UpdateTable,
                params: { tableName: "${params.table}", globalSecondaryIndexUpdates: [ { update: { indexName: "${params.index}",
                          provisionedThroughput: { readCapacityUnits: "${vars.reads}", writeCapacityUnits: "${vars.writes}" } } } ] } }
        undo:
          - id: indexBack
            title: Set the units of the index back
            action: aws.call
            with: { service: dynamodb, operation: UpdateTable,
                    params: { tableName: "${params.table}", globalSecondaryIndexUpdates: [ { update: {
                              indexName: "${params.index}", provisionedThroughput: {
                              readCapacityUnits: "${steps.load.reads}", writeCapacityUnits: "${steps.load.writes}" } } } ] } }
  - id: raisedUnits
    title: The new capacity is active
    action: aws.call
    with: { service: dynamodb, operation: DescribeTable,
            params: { tableName: "${params.table}" } }
    keep:
      reads: >-                           # of the index, or else of the table
        result.table.globalSecondaryIndexes.filter(i, i.indexName == params.index)
        .map(i, i.provisionedThroughput.readCapacityUnits)[?0].orValue(result.table.provisionedThroughput.readCapacityUnits)
      writes: >-
        result.table.globalSecondaryIndexes.filter(i, i.indexName == params.index)
        .map(i, i.provisionedThroughput.writeCapacityUnits)[?0].orValue(result.table.provisionedThroughput.writeCapacityUnits)
    until: result.reads + result.writes >= vars.reads + vars.writes
    status: it has ${result.reads + result.writes} of ${vars.reads + vars.writes} units, for reads and writes together
    within: 30m
