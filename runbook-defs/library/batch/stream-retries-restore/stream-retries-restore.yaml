runbook: stream-retries-restore
title: Restore the retries of a stream that skips records
category: batch
owner: "@platform-sre"
summary: >-
  Started by stream-skip-track once the function has had calls and no errors for 24 hours. After approval, it gives the event
  source mapping the settings that it had before lambda-failure-recover changed them. It changes nothing if somebody has changed
  these settings since, or if the function fails again. Records that were skipped are not read again.
symptoms: [a stream is still set to skip records]
target: account
region: ${params.region}
premise:                                  # checked again after approval; if false, the run ends
  - stream-skips-needlessly: { name: "${params.name}", mapping: "${params.mapping}" }
parameters:
  name: { type: string, description: "The name of the function, with the alias that the stream calls" }
  mapping: { type: string, max: 100, description: UUID of the event source mapping }
  bisected: { type: bool, default: false, description: Whether failed batches were split before }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }

preflight:
  - id: before
    title: Read the event source mapping
    action: aws.call
    with: { service: lambda, operation: ListEventSourceMappings, complete: true,
            params: { functionName: "${params.name}" } }
    keep: { streams: "result.eventSourceMappings.filter(m, m.uuid == params.mapping && m.maximumRetryAttempts == 3).map(m, m.eventSourceArn)" }
    evidence: The event sources before their retries are restored

decide:
  - id: over
    when: size(steps.before.streams) == 0
    finish: { outcome: no-action, message: "The mapping ${params.mapping} has another number of retries, or is gone." }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      message: >-
        ${params.name} skips records of ${steps.before.streams[0]}. If it has had calls and no errors for 24 hours, this run would
        have it retry them indefinitely again.

act:
  - id: request                           # nobody expects this approval request, so it holds no lock, and ends before the next one
    title: Ask for approval, for six days at most
    timeout: 6d
    on-timeout: undo
    steps:
      - id: restore
        title: Retry failed batches indefinitely again
        gate: >-
          ${params.name} has had no errors for 24 hours. Have it retry failed batches of ${steps.before.streams[0]} indefinitely again? A
          record that always fails then blocks its shard, as it did before.
        steps:
          - id: update
            title: Retry failed batches indefinitely again
            lock: function/${params.name.split(":")[0]}
            action: aws.call
            with: { service: lambda, operation: UpdateEventSourceMapping,
                    params: { uuid: "${params.mapping}", maximumRetryAttempts: -1, bisectBatchOnFunctionError: "${params.bisected}" } }
            undo:
              - id: skip
                title: Give up after three retries again
                action: aws.call
                with: { service: lambda, operation: UpdateEventSourceMapping,
                        params: { uuid: "${params.mapping}", maximumRetryAttempts: 3, bisectBatchOnFunctionError: true } }

verify:
  - id: applied
    title: The mapping has its earlier settings
    action: aws.call
    with: { service: lambda, operation: ListEventSourceMappings, complete: true,
            params: { functionName: "${params.name}" } }
    keep:
      restored: >-
        result.eventSourceMappings.exists(m, m.uuid == params.mapping && m.state != "Updating"
        && m.maximumRetryAttempts == -1 && m.bisectBatchOnFunctionError == params.bisected)
    until: result.restored
    status: Lambda has not applied the settings yet
    within: 10m
  - id: restored
    finish: { outcome: done, message: "${params.name} no longer skips records. Those that it has skipped are not read again." }
