test: billing-queue-drain
given:
  params: { queue: invoices }
  answers:
    drain: { moved: 2, batch: b-1 }
  responders:
    - { at: drain, by: hanako, approve: true }
cases:
  - name: the messages stay aside if the consumer recovers
    more-responders:
      - { at: consumer, by: taro, answer: { recovered: true } }
    expect: { outcome: done, ran: [drain], undone: [], outputs: { batch: b-1 } }
  - name: the same batch goes back if the consumer does not recover
    more-responders:
      - { at: consumer, by: taro, answer: { recovered: false } }
    expect:
      outcome: refused
      undone: [drain]
      inputs:
        drain/undo: { queue: invoices, batch: b-1 }
  - name: nothing moves without an approval
    responders:
      - { at: drain, by: hanako, approve: false, reason: The month is being closed }
    expect: { outcome: denied, ran: [] }
