test: node-taint-track
given:
  target: { name: prod-a }
  params: { node: n1 }
  answers:
    recovered: [{ ready: false, readySince: now-1h }, { ready: true, readySince: now-5m }, { error: not-found }]
cases:
  - name: diagnose waits for nothing
    mode: diagnose
    expect: { outcome: done, ran: [], within: 1m }
  - name: it waits while the measure is in force, and ends by itself afterwards
    answers:
      inForce:
        - { taints: ["node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"] }
        - { error: transient }
        - { taints: ["dedicated=db:NoSchedule"] }
    expect: { outcome: done, ran: [], within: 1h, message: is removed }
  - name: an object that is gone has no measure
    answers: { inForce: { error: not-found } }
    expect: { outcome: done, ran: [] }
  - name: a measure that is in force is not taken for ended
    answers:
      inForce:
        - { taints: ["node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"] }
        - { error: denied }
    responders: [{ at: read, by: taro, choose: abort, leave: true, reason: it stays, after: 50h }]
    expect: { outcome: aborted, ran: [owner/reminders.0/remind, owner/reminders.1/remind] }
  - name: once the node is steadily Ready it asks to remove the taint, and goes on after a denial
    answers:
      inForce: { error: denied }
      recovered: { ready: true, readySince: now-1h }
      node-is-repaired: { holds: true }
      before: { spec: { taints: [{ key: node.kubernetes.io/out-of-service, value: nodeshutdown, effect: NoExecute }] } }
    responders:
      - { at: offers.0/restore/untaint, by: hanako, approve: false, reason: it is to be replaced }
      - { at: read, by: taro, choose: abort, leave: true, reason: it stays, after: 25h }
    expect: { outcome: aborted, asked: [offers.0/restore/untaint], ran: [owner/reminders.0/remind] }
