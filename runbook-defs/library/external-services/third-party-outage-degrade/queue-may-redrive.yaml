guard: queue-may-redrive
title: The partner answers, and nobody else moves the dead letters
parameters:
  arn: { type: string, description: ARN of the dead-letter queue }
  url: { type: string, description: The partner's health URL }
steps:
  - { id: health, action: http.probe, with: { url: "${params.url}" }, keep: { ok: result.ok } }
  - { id: up, assert: steps.health.ok, message: The partner fails again. Retry once it answers. }
  - { id: tasks, action: aws.call, with: { service: sqs, operation: ListMessageMoveTasks, params: { sourceArn: "${params.arn}" } } }
  - id: alone
    assert: '!steps.tasks.results.exists(t, t.status in ["RUNNING", "CANCELLING"])'
    message: The dead letters are being moved already. Wait until that has ended.
