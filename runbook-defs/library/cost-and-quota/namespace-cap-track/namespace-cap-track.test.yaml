test: namespace-cap-track
given:
  target: { name: prod-a }
  params: { namespace: ml }
cases:
  - name: diagnose waits for nothing
    mode: diagnose
    expect: { outcome: done, ran: [], within: 1m }
  - name: it waits while the measure is in force, and ends by itself afterwards
    answers:
      inForce:
        - { items: [{ metadata: { name: tasuki-cost-cap } }] }
        - { error: transient }
        - { items: [] }
    expect: { outcome: done, ran: [], within: 1h, message: no longer has the quota }
  - name: a measure that is in force is not taken for ended
    answers:
      inForce:
        - { items: [{ metadata: { name: tasuki-cost-cap } }] }
        - { error: denied }
    responders: [{ at: inForce, by: taro, choose: abort, leave: true, reason: it stays, after: 50h }]
    expect: { outcome: aborted, ran: [owner/reminders.0/remind, owner/reminders.1/remind] }
