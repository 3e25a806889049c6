test: instance-stop-track
given:
  params: { instances: [i-1, i-2, i-3] }
cases:
  - name: diagnose waits for nothing
    mode: diagnose
    expect: { outcome: done, ran: [], within: 1m }
  - name: it ends when each instance is started, terminated or no longer listed
    answers:
      inForce:
        - { reservations: [{ instances: [{ instanceId: i-1, state: { name: stopping } }] }] }
        - { error: transient }
        - { reservations: [{ instances: [{ instanceId: i-1, state: { name: running } }, { instanceId: i-2, state: { name: terminated } }] }] }
    expect: { outcome: done, ran: [], within: 1h, message: started again or terminated }
  - name: one stopped instance keeps the measure in force
    answers:
      inForce:
        - { reservations: [{ instances: [{ instanceId: i-1, state: { name: running } }, { instanceId: i-2, state: { name: stopped } }] }] }
        - { error: denied }
    responders: [{ at: inForce, by: taro, choose: abort, leave: true, reason: it stays, after: 50h }]
    expect: { outcome: aborted, ran: [owner/reminders.0/remind, owner/reminders.1/remind] }
