block: partner-state
title: Read the dead letters, and check the partner's health
parameters:
  deadLetters: { type: string, description: Name of the dead-letter queue }
  url: { type: string, description: The partner's health URL; empty for the queue's tag tasuki:partner-url }
steps:
  - { id: dead, run: queue-state, with: { name: "${params.deadLetters}" } }
  - { id: tags, action: aws.call, with: { service: sqs, operation: ListQueueTags, params: { queueUrl: "${steps.dead.url}" } } }
  - set: { url: 'params.url != "" ? params.url : steps.tags.tags[?"tasuki:partner-url"].orValue("")' }
  - id: named
    assert: vars.url != ""
    message: >-
      ${params.deadLetters} holds ${counted(steps.dead.messages, "message")}, and no partner is known for it.
      Give partnerUrl, or tag the queue with tasuki:partner-url.
  - id: answers
    action: http.probe
    with: { url: "${vars.url}" }
    keep: { ok: result.ok, says: 'result.reachable ? "HTTP " + string(result.status) : result.error', status: result.status }
outputs:
  url: vars.url
  up: steps.answers.ok
  status: steps.answers.status
  says: steps.answers.says
  queueUrl: steps.dead.url
  arn: steps.dead.arn
  messages: steps.dead.messages
  retentionHours: steps.dead.retentionHours
