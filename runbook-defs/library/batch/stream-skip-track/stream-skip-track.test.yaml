test: stream-skip-track
given:
  target: { name: prod-a }
  params: { name: orders, mapping: m-1 }
  answers:
    recovered: { found: true, sum: 4 }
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
  - name: once the function no longer fails it asks to restore the retries, and again a week after a denial
    params: { name: orders, mapping: a1b2c3d4-5678-90ab-cdef-111122223333 }
    answers:
      recovered: [{ found: true, sum: 4 }, {}, { found: true, sum: 0 }]
      inForce: { error: denied }
      before: { eventSourceMappings: [{ uuid: a1b2c3d4-5678-90ab-cdef-111122223333, maximumRetryAttempts: 3 }] }
      stream-skips-needlessly: { holds: true }
    responders:
      - { at: offers.0/restore/restore, by: hanako, approve: false, reason: not yet }
      - { at: offers.1/restore/restore, by: hanako, approve: false, reason: not yet }
      - { at: read, by: taro, choose: abort, leave: true, reason: it stays, after: 8d }
    expect: { outcome: aborted, asked: [offers.0/restore/restore, offers.1/restore/restore] }
