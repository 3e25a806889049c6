test: schedule-and-event-recover
given:
  params: { name: orders }
  answers:
    rule: { state: DISABLED, arn: "arn:aws:events:eu-west-1:111122223333:rule/orders" }
    enabled: { state: ENABLED }
    archives: { archives: [ { archiveName: all } ] }
    sent: { state: COMPLETED }
cases:
  - name: diagnose says that the rule is disabled
    mode: diagnose
    expect: { outcome: done, ran: [], message: orders is DISABLED }
  - name: the rule is enabled, and alone gets what it missed
    params: { replayFrom: "2026-01-05T06:00:00Z" }
    responders:
      - { at: resume, by: hanako, approve: true }
      - { at: replay/send, by: hanako, approve: true }
      - { at: replay/send, by: taro, approve: true }
    expect:
      outcome: done
      ran: [resume/enable, replay/send]
      inputs:
        replay/send:
          params: { eventSourceArn: "arn:aws:events:eu-west-1:111122223333:archive/all",
                    destination: { filterArns: ["arn:aws:events:eu-west-1:111122223333:rule/orders"] } }
  - name: without an archive nothing is replayed
    params: { replayFrom: "2026-01-05T06:00:00Z" }
    answers: { rule: { state: ENABLED }, archives: {} }
    expect: { outcome: handed-over, ran: [] }
  - name: an undo disables the rule again
    answers: { enabled: { error: denied } }
    responders:
      - { at: resume, by: hanako, approve: true }
      - { at: resume/enabled, by: taro, choose: undo, reason: no help }
      - { at: resume/enable/undo, by: taro, choose: retry }
    expect: { undone: [resume/enable] }
  - name: an undo stops a pipe again
    params: { kind: pipe }
    answers: { pipe: { currentState: STOPPED }, started: { error: denied } }
    responders:
      - { at: resume, by: hanako, approve: true }
      - { at: resume/started, by: taro, choose: undo, reason: no help }
    expect: { ran: [resume/start], undone: [resume/start] }
  - name: an execution is redriven, and its old failure is not taken for a new one
    params: { kind: execution }
    answers:
      execution: { status: FAILED, redriveStatus: REDRIVABLE }
      ended: [ { status: FAILED }, { status: SUCCEEDED, redriveDate: now+1d } ]
    responders: [ { at: resume, by: hanako, approve: true } ]
    expect: { outcome: done, ran: [resume/redrive] }
  - name: a schedule is enabled
    params: { kind: schedule, bus: billing }
    answers: { schedule: { state: DISABLED, scheduleExpression: rate(1 day) }, scheduled: { state: ENABLED } }
    responders: [ { at: resume, by: hanako, approve: true } ]
    expect: { outcome: done, ran: [resume/enableSchedule], inputs: { resume/enableSchedule: { group: billing, to: ENABLED } } }
  - name: an undo disables the schedule again
    params: { kind: schedule }
    answers: { schedule: { state: DISABLED }, scheduled: { error: denied } }
    responders: [ { at: resume, by: hanako, approve: true }, { at: resume/scheduled, by: taro, choose: undo, reason: no help } ]
    expect: { undone: [resume/enableSchedule], inputs: { resume/enableSchedule/undo: { to: DISABLED } } }
  - name: a one-time schedule is handed over
    params: { kind: schedule }
    answers: { schedule: { state: DISABLED, scheduleExpression: "at(2026-01-01T00:00:00)" } }
    expect: { outcome: handed-over, ran: [], message: Check its time }
  - name: CloudTrail names the schedule that was disabled
    alert: { source: eventbridge, name: AWS API Call via CloudTrail, account: "111122223333",
             labels: { eventName: UpdateSchedule, eventSource: scheduler.amazonaws.com },
             detail: { requestParameters: { name: nightly, groupName: billing, state: DISABLED } } }
    expect: { starts: { start: propose, params: { name: nightly, kind: schedule, bus: billing } } }
  - name: an ordinary update of a schedule starts nothing
    alert: { source: eventbridge, name: AWS API Call via CloudTrail, account: "111122223333",
             labels: { eventName: UpdateSchedule, eventSource: scheduler.amazonaws.com },
             detail: { requestParameters: { name: nightly } } }
    expect: { starts: false }
  - name: someone enables the rule before approval
    answers: { event-source-stopped/source/rule: [ { state: DISABLED }, { state: ENABLED } ] }
    responders: [ { at: resume, by: hanako, approve: true } ]
    expect: { outcome: no-action, ran: [] }
  - name: CloudTrail names the rule
    alert: { source: eventbridge, name: AWS API Call via CloudTrail, account: "111122223333",
             labels: { eventName: DisableRule, eventSource: events.amazonaws.com }, detail: { requestParameters: { name: orders } } }
    expect: { starts: { start: propose, params: { name: orders, kind: rule } } }
  - name: Step Functions names the execution
    alert: { source: eventbridge, name: Step Functions Execution Status Change, account: "111122223333",
             detail: { status: FAILED, executionArn: "arn:aws:states:eu-west-1:111122223333:execution:bill:1" } }
    expect: { starts: { start: propose, params: { kind: execution } } }
  - name: an alarm names the rule
    alert: { source: cloudwatch, name: silent, account: "111122223333",
             labels: { namespace: AWS/Events, metric: TriggeredRules, RuleName: orders } }
    expect: { starts: { start: propose, params: { name: orders } } }
