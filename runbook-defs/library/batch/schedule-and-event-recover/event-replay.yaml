block: event-replay
title: Replay archived events to one rule after approval
region: ${params.region}
parameters:
  rule: { type: string, description: Its ARN }
  bus: { type: string, description: The name of its bus }
  from: { type: timestamp, description: The first event }
  to: { type: timestamp, description: The last event }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - set: { busArn: 'params.rule.split(":rule/")[0] + ":event-bus/" + params.bus',
           replay: '"tasuki-" + string(int(run.started))' }
  - id: archives
    action: aws.call
    with: { service: events, operation: ListArchives, complete: true,
            params: { eventSourceArn: "${vars.busArn}", state: ENABLED } }
    keep: { names: "result.archives.map(a, a.archiveName)" }
  - when: size(steps.archives.names) != 1
    finish:
      outcome: handed-over
      message: >-
        The rule runs, but its bus does not have exactly one archive (${listed(steps.archives.names, "none")}). Replay
        manually.
  - id: send
    title: Replay the events since ${params.from}
    gate: >-
      Send ${params.rule} the events from ${params.from} to ${params.to} again? They come out of order, and some a second
      time. Approve only if its targets can handle that. The archive may lack those of the last ten minutes.
    action: aws.call
    with: { service: events, operation: StartReplay,
            params: { replayName: "${vars.replay}", eventStartTime: "${params.from}", eventEndTime: "${params.to}",
                      eventSourceArn: "${params.rule.split(':rule/')[0]}:archive/${steps.archives.names[0]}",
                      destination: { arn: "${vars.busArn}", filterArns: ["${params.rule}"] } } }
    undo: { none: Events that were delivered cannot be undone. }
  - id: sent
    title: The replay has ended
    action: aws.call
    with: { service: events, operation: DescribeReplay,
            params: { replayName: "${vars.replay}" } }
    keep: { status: result.state, reason: result.stateReason }
    until: result.status in ["COMPLETED", "FAILED", "CANCELLED"]
    status: the replay is ${result.status}
    every: 1m
    within: 6h
  - assert: steps.sent.status == "COMPLETED"
    message: The replay is ${steps.sent.status} (${steps.sent.reason}). Check which events arrived.
    on-failure: hold
