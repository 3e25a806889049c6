runbook: lambda-failure-recover
title: Recover a Lambda function that fails or is throttled
category: batch
owner: "@platform-sre"
summary: >-
  Makes one change after approval, leaves it in place, and then watches real invocations. For errors it applies the first fix
  that fits: it points the alias at toVersion, removes a canary of any age, or rolls back a release from the last
  ${limits.maxReleaseAge}. If $LATEST runs, it doubles the memory if that is exhausted, or else the timeout if that is reached.
  For throttling alone it doubles the reserved concurrency. With skipRecords it instead lets a stream skip records that always
  fail. It changes nothing, even then, if the error rate is "normal" and nothing is throttled. You must redrive dead letters
  yourself; for SQS, see third-party-outage-degrade.
symptoms: [Lambda errors after a release, function is throttled, function times out, function runs out of memory]
# Changes: one of the alias, the memory, the timeout, the reserved concurrency, or the retries of a stream. Each can be undone.
# Asks:    once, before that change.
# Refuses: if it cannot tell which alias fails; with skipRecords, unless exactly one stream retries indefinitely and reports what
#          it skips. It hands over if CloudWatch has no data or no fix applies, and ends if the function is healthy.
target: account
region: ${params.region}
max-duration: 45m                         # waits, holds and waiting for responders do not count
lock: function/${params.name}
premise:                                  # checked again after approval; if false, the run ends
  - lambda-fails: { name: "${params.name}", alias: "${params.alias}", percent: "${params.normal}" }
parameters:
  name: { type: string, pattern: "[A-Za-z0-9_-]{1,64}", description: Of the function }
  alias: { type: string, default: "", max: 128, description: The alias that fails; empty for the only one }
  toVersion: { type: string, optional: true, pattern: "[0-9]+", description: A version that is known to work }
  skipRecords: { type: bool, default: false, description: A bad record blocks its Kinesis or DynamoDB stream }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
  normal: { type: number, default: 1, min: 0, max: 50, description: The percentage of errors that is normal }
  steady: { type: duration, default: 5m, min: 5s, max: 15m, description: How long calls must succeed at the end }
limits:
  maxReleaseAge: { from: lambda-state }
triggers:                                 # "start: propose" diagnoses, and a responder may then execute
  - source: any
    when: alert.failure == "function-fails" && alert.object.resourceType == "function"
    target: ${alert.object.account}
    with: { name: "${alert.object.resource}", alias: "${alert.labels.?Resource.orValue('').split(':')[?1]}",
            region: "${alert.object.?region}" }
    start: propose

preflight:                                # a false assert undoes and ends the run; a false guard or a late "within" holds the run
  - { id: rate, run: lambda-failures,
      with: { name: "${params.name}", alias: "${params.alias}" } }
  - id: silent
    when: steps.rate.percent < 0.0
    finish:
      outcome: handed-over
      message: >-
        CloudWatch has no data for ${params.name} in the last ten minutes, so Tasuki cannot tell whether it fails. Check the name,
        the alias and the region, and whether its event source still calls it.
  - when: steps.rate.percent <= params.normal && steps.rate.throttled == 0
    finish:
      outcome: no-action
      message: >-
        In ten minutes ${steps.rate.percent} % of calls failed and none was throttled. Check the event source. If a bad
        record blocks a stream although few calls fail, start with skipRecords=true and normal=0.
  - { id: fn, run: lambda-state,
      with: { name: "${params.name}", alias: "${params.alias}" } }

decide:
  - set:
      fails: steps.rate.percent > params.normal
      version: params.toVersion.orValue(steps.fn.fallback)
      doubledMemory: min([steps.fn.memory * 2, 10240])    # the most that Lambda allows
      doubledTimeout: min([steps.fn.timeout * 2, 900])    # likewise
      doubledConcurrency: steps.fn.reserved * 2
  - set:                                  # a published version keeps its limits; more calls that fail help nobody
      canRollBack: vars.fails && steps.fn.alias != "" && vars.version != ""
      lacksMemory: vars.fails && steps.fn.memoryIsFull && vars.doubledMemory > steps.fn.memory
      lacksTime: vars.fails && steps.fn.version == "$LATEST" && steps.fn.longest >= steps.fn.timeout && vars.doubledTimeout > steps.fn.timeout
      lacksConcurrency: "!vars.fails && steps.fn.reserved > 0"
  - set:
      fix: >-                             # the first that applies
        params.skipRecords ? "stream"
        : vars.canRollBack ? "version"
        : vars.lacksMemory ? "memory"
        : vars.lacksTime ? "timeout"
        : vars.lacksConcurrency ? "concurrency"
        : "none"
  - when: vars.fix == "none"
    finish:
      outcome: handed-over
      message: >-
        ${params.name} fails in ${steps.rate.percent} % of calls; ${counted(steps.rate.throttled, "was", "were")} throttled. No fix applies
        to version ${steps.fn.version} of ${steps.fn.modified}. For errors, check its log, role and what it calls, or specify "toVersion"
        or "skipRecords". For throttles, check the account's quota and whether someone reserved 0 to switch it off.
  - when: run.mode == "diagnose" && !params.skipRecords
    steps:
      - set:
          what: >-
            translated({"version": "version", "memory": "memory in MB", "timeout": "timeout in seconds",
            "concurrency": "reserved concurrency"}[vars.fix])
          to: >-
            {"version": vars.version, "memory": string(vars.doubledMemory), "timeout": string(vars.doubledTimeout),
            "concurrency": string(vars.doubledConcurrency)}[vars.fix]
          present: >-
            {"version": steps.fn.version, "memory": string(steps.fn.memory), "timeout": string(steps.fn.timeout),
            "concurrency": string(steps.fn.reserved)}[vars.fix]
          cause: >-
            translated(vars.fix == "memory" ? fill("{0} runs out of its {1} MB of memory.", params.name, steps.fn.memory)
            : vars.fix == "timeout" ? fill("Calls of {0} run into its timeout of {1} s.", params.name, steps.fn.timeout)
            : vars.fix == "concurrency" ? fill("{0} gets more calls at once than the {1} reserved for it.", params.name, steps.fn.reserved)
            : size(steps.fn.weights) > 0 ? fill("A canary release of {0} is the likely cause.", params.name)
            : fill("The latest release of {0}, version {1}, is the likely cause.", params.name, steps.fn.version))
      - id: finding
        finish:
          fix: 'Set the ${vars.what.en} of ${params.name} to ${vars.to}'
          outcome: done
          finding:
            object: ${params.name}
            harm: >-
              ${steps.rate.percent} % of the calls of the Lambda function ${params.name} fail.${steps.rate.throttled > 0 ?
              " Throttled calls: " + string(steps.rate.throttled) + "." : ""}
            cause: ${vars.cause.en}
            evidence:
              - It runs version ${steps.fn.version} of ${steps.fn.modified}.
              - >-
                ${steps.fn.longest < 0 ? "" : "Its longest call took " + string(steps.fn.longest) + " s; the timeout is " +
                string(steps.fn.timeout) + " s."}
            advice: Check its log, and the systems that it calls.
            before: ${vars.present}
            after: ${vars.to}
          message: >-
            ${params.name} fails in ${steps.rate.percent} % of calls; ${counted(steps.rate.throttled, "was", "were")} throttled.
            It runs version ${steps.fn.version} of ${steps.fn.modified}, and its longest call took
            ${steps.fn.longest < 0 ? "an unknown part" : string(steps.fn.longest)} of ${steps.fn.timeout} s.
            It would set its ${vars.what.en} to ${vars.to}. Check its log, and the systems that it calls.

act:
  - id: rollBack
    title: Point ${steps.fn.alias} at version ${vars.version}
    when: vars.fix == "version"
    gate: Send all calls of ${params.name}:${steps.fn.alias} to version ${vars.version}? ${steps.rate.percent} % fail now.
    action: aws.call
    with:
      service: lambda
      operation: UpdateAlias
      params:
        functionName: ${params.name}
        name: ${steps.fn.alias}
        functionVersion: ${vars.version}
        routingConfig: { additionalVersionWeights: {} }
        revisionId: ${steps.fn.revision}  # Lambda refuses if someone has released meanwhile
    undo:
      - id: rollForward
        title: Point the alias back to where it was
        action: aws.call
        with:
          service: lambda
          operation: UpdateAlias
          params:
            functionName: ${params.name}
            name: ${steps.fn.alias}
            functionVersion: ${steps.fn.version}
            routingConfig: { additionalVersionWeights: "${steps.fn.weights}" }
            revisionId: ${optional.ofNonZeroValue(steps.rollBack.revisionId.orValue(""))}    # nor is a later fix undone
  - id: enlarge
    title: Double the memory
    when: vars.fix == "memory"
    gate: Give ${params.name} ${vars.doubledMemory} MB instead of ${steps.fn.memory}? Each millisecond then costs up to twice as much.
    action: aws.call
    with: { service: lambda, operation: UpdateFunctionConfiguration,
            params: { functionName: "${params.name}", memorySize: "${vars.doubledMemory}" } }
    undo:
      - id: shrink
        title: Set the memory back
        action: aws.call
        with: { service: lambda, operation: UpdateFunctionConfiguration,
                params: { functionName: "${params.name}", memorySize: "${steps.fn.memory}" } }
  - id: prolong
    title: Double the timeout
    when: vars.fix == "timeout"
    gate: Give ${params.name} ${vars.doubledTimeout} s instead of ${steps.fn.timeout}? Its callers and queues must allow for that.
    action: aws.call
    with: { service: lambda, operation: UpdateFunctionConfiguration,
            params: { functionName: "${params.name}", timeout: "${vars.doubledTimeout}" } }
    undo:
      - id: shorten
        title: Set the timeout back
        action: aws.call
        with: { service: lambda, operation: UpdateFunctionConfiguration,
                params: { functionName: "${params.name}", timeout: "${steps.fn.timeout}" } }
  - id: widen
    title: Double the reserved concurrency
    when: vars.fix == "concurrency"
    gate: Let ${params.name} run ${counted(vars.doubledConcurrency, "time")} at once? Its dependencies get up to twice the load.
    action: aws.call
    with: { service: lambda, operation: PutFunctionConcurrency,
            params: { functionName: "${params.name}", reservedConcurrentExecutions: "${vars.doubledConcurrency}" } }
    undo:
      - id: narrow
        title: Set the reserved concurrency back
        action: aws.call
        with: { service: lambda, operation: PutFunctionConcurrency,
                params: { functionName: "${params.name}", reservedConcurrentExecutions: "${steps.fn.reserved}" } }
  - id: stream                            # needs approval, and ends the run
    when: params.skipRecords
    run: lambda-stream-unblock
    with: { name: "${params.name}", alias: "${steps.fn.alias}" }

verify:
  - set: { changed: now }
  - id: succeeds
    title: Errors are back to normal, or throttles have ended
    action: aws.metric
    with: { namespace: AWS/Lambda, metric: "${vars.fails ? 'Errors' : 'Throttles'}", dimensions: "${steps.rate.dimensions}" }
    keep:
      fresh: result.points.exists(p, p.at > vars.changed)
      percent: result.value * 100.0       # the value is a share of the calls
      rounded: string(double(int(result.value * 1000.0)) / 10.0)
    until: 'result.fresh && result.percent <= (vars.fails ? params.normal : 0.0)'    # no share of throttles is normal
    status: >-
      ${!result.fresh ? "CloudWatch has no data since the change"
      : result.rounded + (vars.fails ? " % of calls fail" : " % of calls are throttled")}
    every: ${min([params.steady, duration("1m")])}
    stable: ${params.steady}
    within: 25m
  - finish: { outcome: done, message: "${params.name} works. Make the same change in its source code, and check its dead letters." }
