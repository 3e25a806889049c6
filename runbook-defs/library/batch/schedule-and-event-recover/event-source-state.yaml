block: event-source-state
title: Read whether a rule, pipe, execution or schedule is running
region: ${params.region}
parameters:
  name: { type: string, description: Its name or ARN }
  kind: { type: string, description: The kind of resource }
  bus: { type: string, description: Its bus or group }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - id: rule
    when: params.kind == "rule"
    action: aws.call
    with: { service: events, operation: DescribeRule,
            params: { name: "${params.name}", eventBusName: "${params.bus}" } }
    evidence: The rule
    keep: { said: "[result.state, result.scheduleExpression]", arn: result.arn }
  - id: pipe
    when: params.kind == "pipe"
    action: aws.call
    with: { service: pipes, operation: DescribePipe,
            params: { name: "${params.name}" } }
    evidence: The pipe
    keep: { said: "[result.currentState, result.stateReason]" }
  - id: execution
    when: params.kind == "execution"
    action: aws.call
    with: { service: stepfunctions, operation: DescribeExecution,
            params: { executionArn: "${params.name}" } }
    evidence: The execution and its error
    keep:                                 # two redrives are enough
      said: "[result.status, result.error]"
      again: result.redriveStatus == "REDRIVABLE" && result.redriveCount < 2
  - id: schedule
    when: params.kind == "schedule"
    action: aws.call
    with: { service: scheduler, operation: GetSchedule,
            params: { name: "${params.name}", groupName: "${params.bus}" } }
    keep: { said: '[result.state, result.scheduleExpression + " " + result.scheduleExpressionTimezone]' }
  - set:
      said: >-
        steps.rule.said.orValue([]) + steps.pipe.said.orValue([]) + steps.execution.said.orValue([]) +
        steps.schedule.said.orValue([])
outputs:
  status: vars.said[0]
  detail: vars.said[1]
  arn: steps.rule.arn.orValue("")
  stopped: >-                             # and it can be resumed
    steps.execution.again.orValue(!vars.said[1].startsWith("at(") && vars.said[0] in ["DISABLED", "STOPPED", "START_FAILED"])
