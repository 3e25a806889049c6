runbook: stream-skip-track
title: Track a stream that temporarily skips records
category: batch
owner: "@platform-sre"
summary: >-
  Started by lambda-failure-recover. Ends when the event source mapping has another number of retries, or is gone. Until then it
  reminds the owner. Once the function has had calls and no errors for 24 hours, it starts stream-retries-restore, which asks for
  approval. It does so at most once a week, in the first four weeks.
target: account
region: ${params.region}
max-duration: 365d
temporary: ${params.name} skips records of its stream that fail four times
parameters:
  name: { type: string, description: "Its name, with the alias that the stream calls" }
  mapping: { type: string, max: 100, description: UUID of the event source mapping }
  bisected: { type: bool, default: false, description: Whether failed batches were split before }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }

extends: measure-track
fill:
  reminder:
    - set: { bisect: '(params.bisected ? "--" : "--no-") + "bisect-batch-on-function-error"' }
    - set:
        how: >-
          translated(fill("{0} still skips records. To go back: aws lambda update-event-source-mapping --uuid {1} --maximum-retry-attempts -1 {2} --region {3}.",
          params.name, params.mapping, vars.bisect, params.region == "" ? target.region : params.region))
  inForce:
    title: Wait until the retries are set back
    action: aws.call
    with: { service: lambda, operation: ListEventSourceMappings, complete: true,
            params: { functionName: "${params.name}" } }
    keep: { skips: 'result.eventSourceMappings.exists(m, m.uuid == params.mapping && m.maximumRetryAttempts == 3)' }
    until: "!result.skips"
    status: it still gives up after three retries
  ended:
    finish: { outcome: done, message: "The mapping ${params.mapping} has another number of retries, or is gone." }
  offers:
    title: Offer to restore the retries
  recovered:
    title: Wait until the function has had calls and no errors for 24 hours
    action: aws.metric
    with: { namespace: AWS/Lambda, metric: Errors, statistic: Sum, window: 24h, period: 1h,
            dimensions: { FunctionName: '${params.name.split(":")[0]}' } }
    keep: { calm: result.found && result.sum == 0.0 }
    until: result.calm
    status: in the last 24 hours it has failed, or was not called
    every: 1h
  restore:
    title: Ask for approval to restore the retries
    run: stream-retries-restore
    with: { name: "${params.name}", mapping: "${params.mapping}", bisected: "${params.bisected}" }
