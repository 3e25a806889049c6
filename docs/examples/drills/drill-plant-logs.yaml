runbook: drill-plant-logs
title: Plant lines in a log group for a drill
category: security
owner: "@drill-organisers"
target: account
parameters:
  group: { type: string, description: A log group of CloudWatch Logs }
  stream: { type: string, description: A new stream in it }
  line: { type: string, description: What is to be found there }
steps:
  - assert: run.drill
    message: This runbook is for drills only.
  - id: logs
    gate: Plant a line in ${params.group}?
    lock: drill-logs
    steps:
      - id: stream
        action: aws.call
        with:
          service: logs
          operation: CreateLogStream
          params: { logGroupName: "${params.group}", logStreamName: "${params.stream}" }
        undo:
          - action: aws.call
            with:
              service: logs
              operation: DeleteLogStream
              params: { logGroupName: "${params.group}", logStreamName: "${params.stream}" }
      - id: plant
        action: aws.call
        with:
          service: logs
          operation: PutLogEvents
          params:
            logGroupName: ${params.group}
            logStreamName: ${params.stream}
            logEvents: [{ timestamp: "${int(run.started) * 1000}", message: "${params.line}" }]
        undo: { none: The line goes with its stream. }
  - id: planted
    action: aws.call
    with:
      service: logs
      operation: GetLogEvents
      params: { logGroupName: "${params.group}", logStreamName: "${params.stream}" }
    until: size(result.events) > 0
    within: 2m
  # The drill ends this run, which deletes the stream.
  - wait: 7d
