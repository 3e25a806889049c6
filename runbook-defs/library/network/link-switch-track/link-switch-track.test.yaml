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
    expect: { outcome: done, ran: [], within: 90m, message: None of the networks }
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
  - name: once the link is steadily up it asks to switch back, and goes on after a denial
    params: { alarm: dx }
    answers:
      inForce: { error: denied }
      recovered:
        - { metricAlarms: [{ metricName: ConnectionState, stateValue: ALARM, stateUpdatedTimestamp: now-1h }] }
        - { metricAlarms: [{ metricName: ConnectionState, stateValue: OK, stateUpdatedTimestamp: now-1h }] }
      link-alarm-is-ok: { holds: true }
      routes: { routes: [{ destinationCidrBlock: 10.1.0.0/16, type: static }] }
    responders:
      - { at: offers.0/restore/move, by: hanako, approve: false, reason: the carrier is still at work }
      - { at: read, by: taro, choose: abort, leave: true, reason: it stays, after: 25h }
    expect: { outcome: aborted, asked: [offers.0/restore/move], ran: [owner/reminders.0/remind] }
  - name: a link that has only just come up is not offered
    params: { alarm: dx }
    answers:
      inForce: {}
      recovered: { metricAlarms: [{ metricName: ConnectionState, stateValue: OK, stateUpdatedTimestamp: now-5m }] }
    expect: { outcome: done, asked: [] }
  - name: an alarm of an application says nothing of the link
    params: { alarm: errors }
    answers:
      inForce: {}
      recovered: { metricAlarms: [{ metricName: Errors, stateValue: OK, stateUpdatedTimestamp: now-1h }] }
    expect: { outcome: done, asked: [], states: { offers.0/restore: skipped } }
