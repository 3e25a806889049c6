block: secret-replace
title: Give a Secrets Manager secret a new value after approval
summary: Ends the run in diagnose mode.
region: ${params.region}
parameters:
  secret: { type: string, description: Name or ARN }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: before
    action: aws.call
    with: { service: secretsmanager, operation: DescribeSecret,
            params: { secretId: "${params.secret}" } }
    evidence: The secret before its rotation, without its value
    keep:
      arn: result.arn
      name: listed(result.name, params.secret)
      rotates: result.rotationEnabled
      changed: result.lastChangedDate
      current: result.versionIdsToStages.filter(id, "AWSCURRENT" in result.versionIdsToStages[id])
      halfWay: >-
        result.versionIdsToStages.exists(id, "AWSPENDING" in result.versionIdsToStages[id]
        && !("AWSCURRENT" in result.versionIdsToStages[id]))
  - id: lookups                           # CloudTrail may file a call under the name or the ARN, as the caller wrote it
    foreach: { in: 'distinct([steps.before.arn, steps.before.name]).filter(id, id != "")', as: id }
    steps:
      - id: calls
        action: aws.call
        with: { service: cloudtrail, operation: LookupEvents, limit: 200,
                params: { lookupAttributes: [ { attributeKey: ResourceName, attributeValue: "${id}" } ] } }
        evidence: The last 200 calls about ${id}
        keep:
          readers: distinct(result.events.filter(e, e.eventName == "GetSecretValue").map(e, listed(e.username, "?")))
          whole: "!result.truncated"
        timeout: 1m
        on-failure: continue              # CloudTrail keeps them for 90 days, and the rotation is more urgent
  - set: { readers: "distinct(flatten(steps.lookups.map(l, l.steps.calls.readers.orValue([]))))" }
  - set:
      shown: chunks(vars.readers, [10])[?0].orValue([])
      whole: size(vars.readers) <= 10 && steps.lookups.all(l, l.steps.calls.whole.orValue(false))
  - assert: "!(steps.before.rotates && steps.before.halfWay)"
    message: A rotation of ${params.secret} is unfinished. Check the log of its function, and finish or cancel it.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: Give ${params.secret} a new value
      message: >-
        ${params.secret} was last changed at ${steps.before.changed}. Recently read by:
        ${listed(vars.shown, vars.whole ? "nobody" : "unknown, since CloudTrail could not be read to the end")}${
        !vars.whole && size(vars.shown) > 0 ? ", and perhaps others" : ""}. It would
        ${steps.before.rotates ? "have it rotated" : "ask a responder for a new value, since it has no rotation"}. Check
        readers that you do not know, and what must be restarted.
  - id: rotate
    title: Rotate ${params.secret}
    when: steps.before.rotates
    gate: Rotate ${params.secret} now? Anything that has cached the old value fails until it reads again or is restarted.
    action: aws.call
    with: { service: secretsmanager, operation: RotateSecret,
            params: { secretId: "${params.secret}" } }
    undo: { none: A leaked value is never restored. }
  - id: byHand
    when: "!steps.before.rotates"
    ask:
      who: ["@owner"]
      text: ${params.secret} has no rotation. Get a new value from its issuer, and store it there. Never write it here.
      checklist:
        - The new value is stored in Secrets Manager.
      within: 2h
  - id: after
    title: Another version is the current one
    action: aws.call
    with: { service: secretsmanager, operation: DescribeSecret,
            params: { secretId: "${params.secret}" } }
    keep: { current: 'result.versionIdsToStages.filter(id, "AWSCURRENT" in result.versionIdsToStages[id])' }
    until: size(result.current) > 0 && result.current != steps.before.current
    status: '${size(result.current) > 0 && result.current != steps.before.current ? "another version is current" : "no new version is current yet"}'
    within: 15m
