test: rollout-abort-track
given:
  target: { name: prod-a }
  params: { namespace: shop, rollout: api }
cases:
  - name: diagnose waits for nothing
    mode: diagnose
    expect: { outcome: done, ran: [], within: 1m }
  - name: it waits while the measure is in force, and ends by itself afterwards
    answers:
      inForce:
        - { status: { abort: true } }
        - { error: transient }
        - { status: { phase: Healthy } }
    expect: { outcome: done, ran: [], within: 1h, message: no longer aborted }
  - name: an object that is gone has no measure
    answers: { inForce: { error: not-found } }
    expect: { outcome: done, ran: [] }
  - name: a measure that is in force is not taken for ended
    answers:
      inForce:
        - { status: { abort: true } }
        - { error: denied }
    responders: [{ at: read, by: taro, choose: abort, leave: true, reason: it stays, after: 50h }]
    expect: { outcome: aborted, ran: [owner/reminders.0/remind, owner/reminders.1/remind] }
