runbook: billing-queue-drain
title: Move aside the messages that block a billing queue
category: batch
owner: "@sre"
target: none
lock: billing-queues
parameters:
  queue: { type: name, description: Name of the queue }
steps:
  - id: drain
    gate: Move all messages out of ${params.queue}?
    action: billing.drain-queue
    with: { queue: "${params.queue}" }
  - id: consumer
    ask:
      text: "Messages moved aside: ${steps.drain.moved}. Has the consumer recovered?"
      who: ["@sre"]
      fields:
        recovered: { type: bool, description: The consumer processes new messages }
      within: 1h
  - assert: steps.consumer.recovered
    message: The messages were not the cause.
outputs:
  batch: steps.drain.batch
