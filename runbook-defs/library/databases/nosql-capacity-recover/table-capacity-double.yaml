block: table-capacity-double
title: Double the read or write capacity of a table or index after approval
summary: Ends the run in diagnose mode, and if more capacity would not help.
parameters:
  table: { type: string, description: Its name }
  index: { type: string, description: A global secondary index; empty for the table }
  maxUnits: { type: int, description: The maximum that it may set }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - { id: load, run: table-throttles,
      with: { table: "${params.table}", index: "${params.index}", region: "${params.region}" } }
  - set:
      name: 'params.table + (params.index == "" ? "" : "/index/" + params.index)'
      dimension: '"dynamodb:" + (params.index == "" ? "table:" : "index:") + steps.load.side + "CapacityUnits"'
      units: 'steps.load.side == "Read" ? steps.load.reads : steps.load.writes'
  - set: { raised: "min([vars.units * 2, params.maxUnits])" }
  - when: steps.load.count == 0
    finish:
      outcome: no-action
      message: >-
        ${vars.name} was not throttled in 15 minutes. An index can hold up the writes of its table: try "index" with
        each of its indexes (${listed(steps.load.indexes, "none")}).
  - when: steps.load.hot || vars.raised <= vars.units
    finish:
      outcome: handed-over
      message: >-
        ${vars.name} was throttled ${counted(steps.load.count, "time")} in 15 minutes. ${steps.load.hot ? "One partition is hot,
        so more capacity would not help. Find the key with Contributor Insights, and cache or spread it" : vars.units == 0 ? "It
        is on demand. Check its maximum throughput, its warm throughput and the quota of the account" : "It has as many units as
        maxUnits allows. Raise that, or slow the callers down"}.
  - id: scaling
    action: aws.call
    with: { service: application-autoscaling, operation: DescribeScalableTargets, region: "${params.region}",
            params: { serviceNamespace: dynamodb, resourceIds: ["table/${vars.name}"],
                      scalableDimension: "${vars.dimension}" } }
    keep: { range: "flatten(result.scalableTargets.map(t, [t.minCapacity, t.maxCapacity]))" }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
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
        with: { service: application-autoscaling, operation: RegisterScalableTarget, region: "${params.region}",
                params: { serviceNamespace: dynamodb, resourceId: "table/${vars.name}",
                          scalableDimension: "${vars.dimension}",
                          minCapacity: "${vars.raised}", maxCapacity: "${max(steps.scaling.range + [vars.raised])}" } }
        undo:
          - id: scaledBack
            title: Set its auto scaling back
            action: aws.call
            with: { service: application-autoscaling, operation: RegisterScalableTarget, region: "${params.region}",
                    params: { serviceNamespace: dynamodb, resourceId: "table/${vars.name}",
                              scalableDimension: "${vars.dimension}",
                              minCapacity: "${steps.scaling.range[0]}", maxCapacity: "${steps.scaling.range[1]}" } }
      - id: fixed
        when: size(steps.scaling.range) == 0
        run: table-set-units
        with: { table: "${params.table}", index: "${params.index}", region: "${params.region}",
                from: ["${steps.load.reads}", "${steps.load.writes}"],
                to: '${steps.load.side == "Read" ? [vars.raised, steps.load.writes] : [steps.load.reads, vars.raised]}' }
  - id: raisedUnits
    title: The new capacity is active
    action: aws.call
    with: { service: dynamodb, operation: DescribeTable, region: "${params.region}",
            params: { tableName: "${params.table}" } }
    keep:
      units: >-
        result.table.globalSecondaryIndexes.filter(i, i.indexName == params.index)
        .map(i, i.provisionedThroughput.readCapacityUnits + i.provisionedThroughput.writeCapacityUnits)[?0]
        .orValue(result.table.provisionedThroughput.readCapacityUnits + result.table.provisionedThroughput.writeCapacityUnits)
    until: result.units >= steps.load.reads + steps.load.writes - vars.units + vars.raised
    status: it has ${result.units} of ${steps.load.reads + steps.load.writes - vars.units + vars.raised} units, for reads and writes together
    within: 30m
