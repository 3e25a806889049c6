block: queue-canary
title: Redrive a few dead letters after approval, and check whether they return
summary: SQS cannot move a given number. So it moves one a second, and stops after ten seconds or when the run is undone.
parameters:
  name: { type: string, description: Name of the dead-letter queue }
  url: { type: string, description: The partner's health URL }
  steady: { type: duration, min: 5s, max: 1h, description: How long none of them may return }
steps:
  - { id: letters, run: queue-state, with: { name: "${params.name}" } }
  - when: steps.letters.messages > 20     # of fewer, a sample would be most
    steps:
      - id: sample
        title: Send a sample of the dead letters
        gate: >-
          Send about ten of the ${counted(steps.letters.messages, "message")} of ${params.name} again, one a second, as a test?
          The partner may have processed them already. The rest need another approval.
        guards:
          - queue-may-redrive: { arn: "${steps.letters.arn}", url: "${params.url}" }
        steps:
          - id: trickle
            title: Send one dead letter a second
            action: aws.call
            with: { service: sqs, operation: StartMessageMoveTask,
                    params: { sourceArn: "${steps.letters.arn}", maxNumberOfMessagesPerSecond: 1 } }
            undo: { none: Sent messages cannot be recalled. The move is always stopped. }
          - wait: 10s
        finally:
          - id: task
            action: aws.call
            with: { service: sqs, operation: ListMessageMoveTasks, params: { sourceArn: "${steps.letters.arn}" } }
            keep: { handles: 'result.results.filter(t, t.status == "RUNNING" && t.maxNumberOfMessagesPerSecond == 1).map(t, t.taskHandle)' }
          - id: halt
            title: Stop the test redrive
            when: state.trickle != "not-run" && size(steps.task.handles) > 0
            action: aws.call
            with: { service: sqs, operation: CancelMessageMoveTask, params: { taskHandle: "${steps.task.handles[0]}" } }
      - id: halted
        title: The test redrive has stopped
        action: aws.call                  # answers the latest task
        with: { service: sqs, operation: ListMessageMoveTasks, params: { sourceArn: "${steps.letters.arn}" } }
        keep:
          over: result.results.exists(t, !(t.status in ["RUNNING", "CANCELLING"]))
          sent: sum([0] + result.results.map(t, t.approximateNumberOfMessagesMoved))
        until: result.over
        status: 'the move ${result.over ? "has stopped" : "still runs"}; messages sent: ${result.sent}'
        every: 5s
        within: 5m
      - id: some
        assert: steps.halted.sent > 0
        message: The test moved no message of ${params.name}. Check the task's failure in SQS.
        on-failure: hold
      - id: stayAway                      # if they return, this is late, and the run is held
        title: None of the ${counted(steps.halted.sent, "message")} returns
        action: aws.call
        with: { service: sqs, operation: GetQueueAttributes,
                params: { queueUrl: "${steps.letters.url}", attributeNames: [ApproximateNumberOfMessages] } }
        until: int(result.attributes["ApproximateNumberOfMessages"]) <= steps.letters.messages - steps.halted.sent
        status: ${result.attributes["ApproximateNumberOfMessages"]} dead letters; at most ${steps.letters.messages - steps.halted.sent} are expected
        every: ${unlessBrief(params.steady, "1m")}
        stable: ${params.steady}
        within: ${params.steady + duration("5m")}
