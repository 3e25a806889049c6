block: queue-redrive
title: Send dead letters back to their queue
summary: Needs approval. Holds the run if the move fails or messages come back. An undo stops the move; what was sent stays sent.
parameters:
  name: { type: string, description: Name of the dead-letter queue }
  url: { type: string, description: The partner's health URL }
  rate: { type: int, min: 1, max: 500, description: Dead letters to send back each second }
  steady: { type: duration, min: 5s, max: 1h, description: How long it must stay healthy }
steps:
  - { id: dead, run: queue-state, with: { name: "${params.name}" } }
  - set: { every: 'unlessBrief(params.steady, "1m")' }
  - when: steps.dead.messages > 0
    steps:
      - id: move
        title: Send the dead letters again
        gate: >-
          Send the ${counted(steps.dead.messages, "message")} of ${params.name} again, ${params.rate} a second? The partner may
          have processed some of them already: approve only if duplicates do no harm.
        guards:
          - queue-may-redrive: { arn: "${steps.dead.arn}", url: "${params.url}" }
        action: aws.call
        with:
          service: sqs
          operation: StartMessageMoveTask
          params: { sourceArn: "${steps.dead.arn}", maxNumberOfMessagesPerSecond: "${params.rate}" }
        undo:
          - id: running
            action: aws.call
            with: { service: sqs, operation: ListMessageMoveTasks, params: { sourceArn: "${steps.dead.arn}" } }
          - id: cancel
            title: Stop sending the dead letters
            when: steps.running.results.exists(t, t.status == "RUNNING")
            action: aws.call
            with: { service: sqs, operation: CancelMessageMoveTask, params: { taskHandle: "${steps.running.results[0].taskHandle}" } }
      - id: moved
        title: All messages are moved
        action: aws.call                  # answers the latest task
        with: { service: sqs, operation: ListMessageMoveTasks, params: { sourceArn: "${steps.dead.arn}" } }
        until: result.results.exists(t, t.status == "COMPLETED")
        status: ${sum([0] + result.results.map(t, t.approximateNumberOfMessagesMoved))} of ${steps.dead.messages} messages are moved
        give-up:
          when: result.results.exists(t, t.status in ["FAILED", "CANCELLED"])
          message: "The move has stopped: ${result.results[0].status} ${result.results[0].failureReason}"
        retry-from: move
        every: ${vars.every}
        within: 36h
      - id: empty
        title: No message comes back
        action: aws.call
        with:
          service: sqs
          operation: GetQueueAttributes
          params: { queueUrl: "${steps.dead.url}", attributeNames: [ApproximateNumberOfMessages] }
        until: result.attributes["ApproximateNumberOfMessages"] == "0"
        status: 'dead letters: ${result.attributes["ApproximateNumberOfMessages"]}'
        every: ${vars.every}
        stable: ${params.steady}
        within: ${params.steady + duration("10m")}
