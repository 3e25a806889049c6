test: stream-skip-track
given:
  target: { name: prod-a }
  params: { name: orders, mapping: m-1 }
cases:
  - name: diagnose waits for nothing
    mode: diagnose
    expect: { outcome: done, ran: [], within: 1m }
  - name: it waits while the measure is in force, and ends by itself afterwards
    answers:
      inForce:
        - { eventSourceMappings: [{ uuid: m-1, maximumRetryAttempts: 3 }] }
        - { error: transient }
        - { eventSourceMappings: [{ uuid: m-1, maximumRetryAttempts: -1 }, { uuid: m-2, maximumRetryAttempts: 3 }] }
    expect: { outcome: done, ran: [], within: 1h, message: another number of retries }
  - name: an object that is gone has no measure
    answers: { inForce: { error: not-found } }
    expect: { outcome: done, ran: [] }
  - name: a measure that is in force is not taken for ended
    answers:
      inForce:
        - { eventSourceMappings: [{ uuid: m-1, maximumRetryAttempts: 3 }] }
        - { error: denied }
    responders: [{ at: read, by: taro, choose: abort, leave: true, reason: it stays, after: 50h }]
    expect: { outcome: aborted, ran: [owner/reminders.0/remind, owner/reminders.1/remind] }
