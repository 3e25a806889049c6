runbook: drill-log-lines
title: Plant lines in a log group for a drill
category: incident
owner: "@platform-sre"
summary: >-
  Started by the "logs" inject of a drill. After approval, it writes the lines to a new CloudWatch Logs stream and waits.
  The end of the drill undoes the run, which deletes that stream. It refuses to run outside a drill.
symptoms: [a drill needs planted logs]
target: account
lock: drill-logs/${params.group}/${params.stream}
premise:
  - drill-stream-unused: { group: "${params.group}", stream: "${params.stream}" }
parameters:
  group: { type: string, max: 512, description: A log group of CloudWatch Logs }
  stream: { type: string, max: 512, description: A new stream in it }
  lines: { type: list, of: string, min: 1, description: The lines that participants should find }
steps:
  - id: practice
    assert: run.drill
    message: This runbook is for drills only. Write an inject "logs" into a scenario.
  - id: logs
    gate: Plant the lines in the new stream ${params.stream} of ${params.group}? Subscribers of that group get them too.
    steps:
      - id: stream
        title: Create the stream
        action: aws.call
        with: { service: logs, operation: CreateLogStream,
                params: { logGroupName: "${params.group}", logStreamName: "${params.stream}" } }
        undo:
          - id: remove
            title: Delete the stream
            action: aws.call
            with: { service: logs, operation: DeleteLogStream,
                    params: { logGroupName: "${params.group}", logStreamName: "${params.stream}" } }
      - id: plant
        title: Write the lines
        action: aws.call
        with:
          service: logs
          operation: PutLogEvents
          params:
            logGroupName: ${params.group}
            logStreamName: ${params.stream}
            logEvents: '${params.lines.map(line, {"timestamp": dyn(int(run.started) * 1000), "message": dyn(line)})}'
        undo: { none: The lines are deleted with their stream. }
  - id: planted
    title: The lines can be read
    action: aws.call
    with: { service: logs, operation: GetLogEvents, params: { logGroupName: "${params.group}", logStreamName: "${params.stream}" } }
    keep: { count: size(result.events) }
    until: result.count > 0
    status: 'lines that can be read: ${result.count}'
    every: 5s
    within: 2m
  - { id: drill, title: Wait for the end of the drill, wait: 5h }
  - id: late
    finish: { outcome: failed, message: "No drill has ended this run, so it deletes the stream itself." }
