block: event-source-resume
title: Enable a rule or schedule, start a pipe or redrive an execution, and wait for it
region: ${params.region}
parameters:
  name: { type: string, description: Its name or ARN }
  kind: { type: string, description: The kind of resource }
  bus: { type: string, description: The bus of a rule or the group of a schedule }
  region: { type: string, default: "", max: 30, description: Empty for the target's region }
steps:
  - when: params.kind == "rule"
    steps:
      - id: enable                        # undo: disabled again, when a responder orders it
        title: Enable the rule
        action: aws.call
        with: { service: events, operation: EnableRule,
                params: { name: "${params.name}", eventBusName: "${params.bus}" } }
      - id: enabled
        action: aws.call
        with: { service: events, operation: DescribeRule,
                params: { name: "${params.name}", eventBusName: "${params.bus}" } }
        keep: { status: result.state }
        until: result.status == "ENABLED"
        status: the rule is ${result.status}
        within: 2m
  - when: params.kind == "pipe"
    steps:
      - id: start
        title: Start the pipe
        action: aws.call
        with: { service: pipes, operation: StartPipe,
                params: { name: "${params.name}" } }
        undo:
          - id: stop
            title: Stop the pipe again
            action: aws.call
            with: { service: pipes, operation: StopPipe,
                    params: { name: "${params.name}" } }
      - id: started
        action: aws.call
        with: { service: pipes, operation: DescribePipe,
                params: { name: "${params.name}" } }
        keep: { status: result.currentState }
        until: result.status == "RUNNING"
        status: the pipe is ${result.status}
        within: 10m
  - when: params.kind == "execution"
    steps:
      - id: redrive
        title: Redrive the execution
        action: aws.call
        with: { service: stepfunctions, operation: RedriveExecution,
                params: { executionArn: "${params.name}" } }
        undo: { none: The effects of its steps cannot be undone. }
      - id: ended
        title: The execution has ended
        action: aws.call
        with: { service: stepfunctions, operation: DescribeExecution,
                params: { executionArn: "${params.name}" } }
        keep: { status: result.status, error: result.error, fresh: result.redriveDate >= run.started }
        until: result.fresh && result.status != "RUNNING"
        status: '${result.fresh ? "the execution is " + result.status : "the redrive has not begun"}'
        every: 1m
        within: 6h
      - assert: steps.ended.status == "SUCCEEDED"
        message: The execution is ${steps.ended.status} again (${steps.ended.error}). Fix the cause first.
        on-failure: hold
  - when: params.kind == "schedule"
    steps:
      - id: enableSchedule
        title: Enable the schedule
        action: aws.scheduler.set-state
        with: { schedule: "${params.name}", group: "${params.bus}", from: DISABLED, to: ENABLED }
      - id: scheduled
        action: aws.call
        with: { service: scheduler, operation: GetSchedule,
                params: { name: "${params.name}", groupName: "${params.bus}" } }
        keep: { status: result.state }
        until: result.status == "ENABLED"
        status: the schedule is ${result.status}
        within: 2m
