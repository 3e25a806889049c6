block: lambda-limit-raise
title: Raise one limit of a function after approval
# Deprecated: it keeps working for the runbooks of teams, but is no longer improved.
region: ${params.region}
parameters:
  name: { type: string, description: Of the function }
  limit: { type: string, choices: [memory, timeout, concurrency], description: Which one }
  from: { type: int, description: "Its present value, which an undo sets again" }
  to: { type: int, description: Its new value }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: enlarge
    title: Double the memory
    when: params.limit == "memory"
    gate: Give ${params.name} ${params.to} MB instead of ${params.from}? Each millisecond then costs up to twice as much.
    action: aws.call
    with: { service: lambda, operation: UpdateFunctionConfiguration,
            params: { functionName: "${params.name}", memorySize: "${params.to}" } }
    undo:
      - id: shrink
        title: Set the memory back
        action: aws.call
        with: { service: lambda, operation: UpdateFunctionConfiguration,
                params: { functionName: "${params.name}", memorySize: "${params.from}" } }
  - id: prolong
    title: Double the timeout
    when: params.limit == "timeout"
    gate: Give ${params.name} ${params.to} s instead of ${params.from}? Its callers and queues must allow for that.
    action: aws.call
    with: { service: lambda, operation: UpdateFunctionConfiguration,
            params: { functionName: "${params.name}", timeout: "${params.to}" } }
    undo:
      - id: shorten
        title: Set the timeout back
        action: aws.call
        with: { service: lambda, operation: UpdateFunctionConfiguration,
                params: { functionName: "${params.name}", timeout: "${params.from}" } }
  - id: widen
    title: Double the reserved concurrency
    when: params.limit == "concurrency"
    gate: Let ${params.name} run ${counted(params.to, "time")} at once? Its dependencies get up to twice the load.
    action: aws.call
    with: { service: lambda, operation: PutFunctionConcurrency,
            params: { functionName: "${params.name}", reservedConcurrentExecutions: "${params.to}" } }
    undo:
      - id: narrow
        title: Set the reserved concurrency back
        action: aws.call
        with: { service: lambda, operation: PutFunctionConcurrency,
                params: { functionName: "${params.name}", reservedConcurrentExecutions: "${params.from}" } }
