runbook: schedule-and-event-recover
title: Restart a rule, schedule, pipe or state machine
category: batch
owner: "@platform-sre"
summary: >-
  After approval, enables an EventBridge rule or a schedule of EventBridge Scheduler, starts a pipe, or redrives a failed Step
  Functions execution. With replayFrom and two more approvals, it replays the events that a rule missed. Delivered events cannot be
  undone. Targets, their permissions, dead letters, one-time schedules and missed schedule times need manual work.
symptoms:
  - scheduled job did not start
  - EventBridge rule is disabled
  - events or notifications do not arrive
  - Step Functions execution failed
target: account
region: ${params.region}
lock: events/${params.kind}/${params.name}
premise:                                  # checked again after approval; if false, the run ends
  - event-source-stopped: { name: "${params.name}", kind: "${params.kind}", bus: "${params.bus}",
                            anyway: "${params.replayFrom.hasValue()}" }
parameters:
  name: { type: string, max: 256, description: "Its name, or the ARN of an execution" }
  kind: { type: string, default: rule, choices: [rule, pipe, execution, schedule], description: The kind of resource }
  bus: { type: string, default: default, max: 256, description: The bus of a rule or the group of a schedule }
  replayFrom: { type: timestamp, optional: true, description: Replay the rule's archived events since this time; at most one day back }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
limits:
  maxReplayHours: { type: int, default: 24, min: 1, max: 168, description: How many hours back events may be replayed }
triggers:
  - source: eventbridge                   # not calls that failed, nor Tasuki's own
    when: >-
      alert.labels.eventName in ["DisableRule", "StopPipe"] && !has(alert.detail.errorCode)
      && alert.labels.eventSource in ["events.amazonaws.com", "pipes.amazonaws.com"]
      && !alert.detail.?userIdentity.?sessionContext.?sourceIdentity.orValue("").startsWith("approved-by=")
    target: ${alert.account}
    with: { name: "${alert.detail.requestParameters[has(alert.detail.requestParameters.name) ? 'name' : 'Name']}",
            kind: "${alert.labels.eventName == 'StopPipe' ? 'pipe' : 'rule'}",
            bus: "${alert.detail.requestParameters.?eventBusName}", region: "${alert.region}" }
    start: propose
  - source: eventbridge
    when: >-
      alert.labels.eventName == "UpdateSchedule" && alert.labels.eventSource == "scheduler.amazonaws.com"
      && alert.detail.requestParameters.state == "DISABLED" && !has(alert.detail.errorCode)
      && !alert.detail.?userIdentity.?sessionContext.?sourceIdentity.orValue("").startsWith("approved-by=")
    target: ${alert.account}
    with: { name: "${alert.detail.requestParameters.name}", kind: schedule, bus: "${alert.detail.requestParameters.?groupName}",
            region: "${alert.region}" }
    start: propose
  - source: eventbridge
    when: alert.name == "Step Functions Execution Status Change" && alert.detail.status in ["FAILED", "TIMED_OUT"]
    target: ${alert.account}
    with: { name: "${alert.detail.executionArn}", kind: execution, region: "${alert.region}" }
    start: propose
  - source: cloudwatch
    when: >-
      alert.labels.namespace == "AWS/Events" && has(alert.labels.RuleName)
      && alert.labels.metric in ["FailedInvocations", "TriggeredRules", "Invocations", "InvocationsSentToDlq"]
    target: ${alert.account}
    with: { name: "${alert.labels.RuleName}", bus: "${alert.labels.?EventBusName}", region: "${alert.region}" }
    start: propose

steps:
  # Diagnose.
  - assert: params.replayFrom.optMap(t, params.kind == "rule" && t < run.started && int(run.started) - int(t) <= limits.maxReplayHours * 3600).orValue(true)
    message: replayFrom is only for a rule, and has to be within the last ${limits.maxReplayHours} hours.
  - { id: source, run: event-source-state,
      with: { name: "${params.name}", kind: "${params.kind}", bus: "${params.bus}" } }
  - when: "!steps.source.stopped && !params.replayFrom.hasValue()"
    finish:
      outcome: handed-over
      message: >-
        ${params.name} is ${steps.source.status} (${listed(steps.source.detail, "AWS gives no reason")}). ${{ "rule":
        "Check its targets, their permissions and dead letters. Once they work, give replayFrom", "pipe": "Check its
        source, its filter and its log", "execution": "It cannot be redriven. If it has to run, start a new execution
        with its input", "schedule": "Check its time, its role and its dead letters, and run what it has
        missed"}[params.kind]}.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: '${steps.source.stopped ? "Restart" : "Replay the events of"} ${params.name}'
      finding:
        object: ${params.name}
        cause: ${params.name} is ${steps.source.status} (${listed(steps.source.detail, "AWS gives no reason")}).
        advice: >-
          It would ${steps.source.stopped ? "make it run again" : "leave that"}${params.replayFrom.hasValue() ? ", and replay its
          events" : ""}. Check who or what stopped it, and whether that cause is gone.

  # Change.
  - id: resume
    title: Make it run again
    when: steps.source.stopped
    gate: >-
      Make ${params.name} run again? ${params.kind == "execution" ? "The step that failed runs once more, with the old definition"
      : "Someone may have stopped it on purpose, and its targets get events at once"}.
    run: event-source-resume
    with: { name: "${params.name}", kind: "${params.kind}", bus: "${params.bus}" }
  - set: { gapEnd: now }
  - id: replay                            # needs approval
    when: params.replayFrom.hasValue()
    run: event-replay
    with: { rule: "${steps.source.arn}", bus: "${params.bus}", from: "${params.replayFrom.value()}", to: "${vars.gapEnd}" }
  - finish:
      outcome: done
      message: >-
        ${params.name} ${params.kind == "execution" ? "has succeeded" : "runs; whether its targets get events was NOT checked"}. Check what
        was missed: a rule gets earlier events only with replayFrom, and missed schedule times are never repeated.
