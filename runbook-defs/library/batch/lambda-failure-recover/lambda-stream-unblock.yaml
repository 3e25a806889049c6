block: lambda-stream-unblock
title: Let a stream skip records that always fail after approval, and end the run
summary: >-
  Lambda retries a failed batch until its records expire, which blocks the shard. This block makes Lambda split such a batch
  and give up after three retries. It needs an on-failure destination, which is notified of each skipped record. An undo does
  not bring skipped records back.
region: ${params.region}
parameters:
  name: { type: string, description: Of the function }
  alias: { type: string, description: The alias that the stream calls; empty for none }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: mappings
    action: aws.call
    with: { service: lambda, operation: ListEventSourceMappings, complete: true,
            params: { functionName: '${params.alias == "" ? params.name : params.name + ":" + params.alias}' } }
    evidence: The event sources before any change
    keep:
      endless: >-
        result.eventSourceMappings.filter(m, m.state == "Enabled" && m.maximumRetryAttempts == -1
        && m.eventSourceArn.matches("^arn:[-a-z]+:(kinesis|dynamodb):"))
  - id: one
    assert: size(steps.mappings.endless) == 1
    message: ${params.name} reads ${size(steps.mappings.endless)} streams whose batches are retried indefinitely. This needs exactly one.
  - set: { mapping: "steps.mappings.endless[0]" }
  - set: { stream: vars.mapping.eventSourceArn, destination: vars.mapping.destinationConfig.onFailure.destination }
  - id: noted
    assert: vars.destination != ""
    message: Skipped records would not be reported anywhere. Give the mapping ${vars.mapping.uuid} an on-failure destination first.
  - id: behind
    action: aws.metric
    with: { namespace: AWS/Lambda, metric: IteratorAge, statistic: Maximum, dimensions: { FunctionName: "${params.name}" } }
    keep: { found: result.found, millis: result.value }
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Let ${params.name} skip records that always fail
      finding:
        object: ${params.name}
        cause: >-
          ${params.name} is ${steps.behind.found ? string(int(steps.behind.millis) / 1000) + " s" : "an unknown time"} behind
          ${vars.stream}.
        advice: >-
          It would have Lambda skip records that fail four times, and report them to ${vars.destination}. Check its log: if all
          records fail, all would be skipped.
  - id: skip
    title: Split failed batches, and give up after three retries
    gate: >-
      Have ${params.name} skip each record of ${vars.stream} that fails four times? They are reported to
      ${vars.destination}. Deny unless only single records fail: if all fail, all are skipped.
    action: aws.call
    with: { service: lambda, operation: UpdateEventSourceMapping,
            params: { uuid: "${vars.mapping.uuid}", bisectBatchOnFunctionError: true, maximumRetryAttempts: 3 } }
    undo:
      - id: repeat
        title: Retry failed batches indefinitely again
        action: aws.call
        with: { service: lambda, operation: UpdateEventSourceMapping,
                params: { uuid: "${vars.mapping.uuid}", maximumRetryAttempts: -1,
                          bisectBatchOnFunctionError: "${vars.mapping.bisectBatchOnFunctionError}" } }
  - id: track                             # stays open until the measure has ended
    when: run.mode == "execute"
    run: stream-skip-track
    wait: false
    with: { name: '${params.alias == "" ? params.name : params.name + ":" + params.alias}', mapping: "${vars.mapping.uuid}",
            bisected: "${vars.mapping.bisectBatchOnFunctionError}" }
    on-failure: continue
  - set: { changed: now }
  - id: catchesUp
    title: The function catches up with the stream
    action: aws.metric
    with: { namespace: AWS/Lambda, metric: IteratorAge, statistic: Maximum, dimensions: { FunctionName: "${params.name}" } }
    until: result.points.exists(p, p.at > vars.changed) && result.value < max([steps.behind.millis, 60000.0])
    status: >-
      ${result.points.exists(p, p.at > vars.changed) ? "it is " + string(int(result.value) / 1000) + " s behind" : "CloudWatch has no data
      since the change"}
    every: 1m
    within: 25m
  - id: moving
    finish:
      outcome: done
      message: >-
        ${params.name} is catching up, and keeps skipping records that fail. Process those that ${vars.destination}
        names before they expire from the stream. Then set the retries back, or add the setting to its source code.
