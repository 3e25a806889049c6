runbook: by-hand
title: Point the shop at the second provider
category: external
owner: "@network"
target: cluster
parameters:
  site: { type: string, default: shop.example.com }
steps:
  - id: moved
    gate: Point ${params.site} at the second provider?
    lock: dns/${params.site}
    action: people.task
    with:
      text: Point ${params.site} at the second provider.
      who: ["@network"]
      checklist: [The old record is written down.]
      fields: { record: The new value of the record. }
      proof: true
    timeout: 2h
  - id: seen
    ask:
      text: Does ${params.site} answer at ${steps.moved.fields.record}?
      who: ["@network"]
      fields: { answers: { type: bool } }
  - assert: steps.seen.answers
    message: It does not answer.
outputs:
  by: steps.moved.by
  proof: steps.moved.proof
  record: steps.moved.fields.record
