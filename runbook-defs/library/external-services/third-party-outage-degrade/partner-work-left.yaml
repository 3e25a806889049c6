guard: partner-work-left
title: The partner is still down, or dead letters wait
parameters:
  deadLetters: { type: string, description: Name of the dead-letter queue }
  url: { type: string, description: The partner's health URL; empty for the queue's tag tasuki:partner-url }
steps:
  - { id: latest, run: partner-state, with: { deadLetters: "${params.deadLetters}", url: "${params.url}" } }
  - id: left
    assert: "!steps.latest.up || steps.latest.messages > 0"
    message: The partner answers again, and ${params.deadLetters} is empty.
