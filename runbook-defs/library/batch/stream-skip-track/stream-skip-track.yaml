runbook: stream-skip-track
title: Track a stream that temporarily skips records
category: batch
owner: "@platform-sre"
summary: >-
  Started by lambda-failure-recover. Ends when the event source mapping has another number of retries, or is gone. Until then it
  reminds the owner. It changes nothing.
target: account
max-duration: 365d
temporary: ${params.name} skips records of its stream that fail four times
parameters:
  name: { type: string, description: "Its name, with the alias that the stream calls" }
  mapping: { type: string, max: 100, description: UUID of the event source mapping }
  bisected: { type: bool, default: false, description: Whether failed batches were split before }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }

steps:
  - set: { bisect: '(params.bisected ? "--" : "--no-") + "bisect-batch-on-function-error"' }
  - set:
      how: >-
        translated(fill("{0} still skips records. To go back: aws lambda update-event-source-mapping --uuid {1} --maximum-retry-attempts -1 {2} --region {3}.",
        params.name, params.mapping, vars.bisect, params.region == "" ? target.region : params.region))
  - parallel:
      - steps:
          - { id: first, title: Wait before the first check, wait: 15m }
          - id: inForce
            title: Wait until the retries are set back
            action: aws.call
            with: { service: lambda, operation: ListEventSourceMappings, complete: true, region: "${params.region}",
                    params: { functionName: "${params.name}" } }
            keep: { skips: 'result.eventSourceMappings.exists(m, m.uuid == params.mapping && m.maximumRetryAttempts == 3)' }
            until: "!result.skips"
            status: it still gives up after three retries
            every: 15m
            within: 180d
            on-failure: continue
          - id: read
            assert: state.inForce == "done" || failure.inForce == "not-found"
            message: It is not known whether the measure has ended (${state.inForce} ${failure.inForce}).
            on-failure: hold
          - id: ended
            finish: { outcome: done, message: "The mapping ${params.mapping} has another number of retries, or is gone." }
      - { id: owner, run: measure-remind, with: { text: "${vars.how.en}", ja: "${vars.how.ja}" } }
