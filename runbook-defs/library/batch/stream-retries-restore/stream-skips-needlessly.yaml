guard: stream-skips-needlessly
title: The stream still skips records, and its function no longer fails
region: ${params.region}
parameters:
  name: { type: string, description: "The name of the function, with the alias that the stream calls" }
  mapping: { type: string, max: 100, description: UUID of the event source mapping }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: mappings
    action: aws.call
    with: { service: lambda, operation: ListEventSourceMappings, complete: true,
            params: { functionName: "${params.name}" } }
    keep:
      same: result.eventSourceMappings.exists(m, m.uuid == params.mapping && m.maximumRetryAttempts == 3 && m.bisectBatchOnFunctionError)
  - { id: unchanged, assert: steps.mappings.same, message: "Somebody has changed or deleted the mapping ${params.mapping}." }
  - id: errors
    action: aws.metric
    with: { namespace: AWS/Lambda, metric: Errors, statistic: Sum, window: 24h, period: 1h,
            dimensions: { FunctionName: '${params.name.split(":")[0]}' } }
    keep: { none: result.found && result.sum == 0.0 }
  - { id: calm, assert: steps.errors.none, message: "In the last 24 hours ${params.name} has failed, or was not called." }
