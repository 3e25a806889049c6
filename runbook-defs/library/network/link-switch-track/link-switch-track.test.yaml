test: link-switch-track
given:
  target: { name: prod-a }
  params: { routeTable: tgw-rtb-1, primary: tgw-attach-1, backup: tgw-attach-2, learnts: [10.1.0.0/16] }
cases:
  - name: diagnose waits for nothing
    mode: diagnose
    expect: { outcome: done, ran: [], within: 1m }
  - name: it waits while the measure is in force, and ends by itself afterwards
    answers:
      inForce:
        - { routes: [{ destinationCidrBlock: 10.1.0.0/16, type: static, state: active }] }
        - { error: transient }
        - { routes: [{ destinationCidrBlock: 10.1.0.0/16, type: propagated }, { destinationCidrBlock: 10.9.0.0/16, type: static }] }
    expect: { outcome: done, ran: [], within: 1h, message: None of the networks }
  - name: an object that is gone has no measure
    answers: { inForce: { error: not-found } }
    expect: { outcome: done, ran: [] }
  - name: a measure that is in force is not taken for ended
    answers:
      inForce:
        - { routes: [{ destinationCidrBlock: 10.1.0.0/16, type: static, state: active }] }
        - { error: denied }
    responders: [{ at: read, by: taro, choose: abort, leave: true, reason: it stays, after: 50h }]
    expect: { outcome: aborted, ran: [owner/reminders.0/remind, owner/reminders.1/remind] }
