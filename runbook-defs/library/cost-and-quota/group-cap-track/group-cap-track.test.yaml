test: group-cap-track
given:
  params: { group: web, cap: 12, earlier: 100 }
cases:
  - name: diagnose waits for nothing
    mode: diagnose
    expect: { outcome: done, ran: [], within: 1m }
  - name: it ends when the group has any other maximum
    answers: { inForce: [{ autoScalingGroups: [{ maxSize: 12 }] }, { error: transient }, { autoScalingGroups: [{ maxSize: 30 }] }] }
    expect: { outcome: done, ran: [], within: 1h, message: another maximum size }
  - name: a group that is gone has no measure
    answers: { inForce: {} }
    expect: { outcome: done, ran: [] }
  - name: a measure that is in force is not taken for ended
    answers: { inForce: [{ autoScalingGroups: [{ maxSize: 12 }] }, { error: denied }] }
    responders: [{ at: inForce, by: taro, choose: abort, leave: true, reason: it stays, after: 50h }]
    expect: { outcome: aborted, ran: [owner/reminders.0/remind, owner/reminders.1/remind] }
