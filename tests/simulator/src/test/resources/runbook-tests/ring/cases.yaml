test: set-aside
given:
  answers:
    alertmanager.query: { alerts: [{ name: KubeJobFailed, labels: { namespace: batch } }] }
    aws.call: { metricAlarms: [{ alarmName: old }] }
  responders: [{ at: wave1, by: hanako, approve: true }]
cases:
  - name: what fired before, what is ignored and what only informs stop no wave
    answers:
      target1After1:
        alerts:
          - { name: KubeJobFailed, labels: { namespace: batch, job_name: another } }
          - { name: NoisyNeighbour }
          - { name: CPUThrottlingHigh, severity: info }
      target3After2: { metricAlarms: [{ alarmName: old }, { alarmName: TargetTracking-web-AlarmLow }] }
    more-responders: [{ at: wave2, by: hanako, approve: true }]
    expect:
      outcome: done
      message: "canary: done, shop: done, cards: done"
      ran: [target1/cordon, target2/cordon, target3/cordon]
  - name: an alert that begins during the soak stops the ring before the next wave is asked
    answers:
      target1After1: [{}, {}, { alerts: [{ name: KubeJobFailed, labels: { namespace: cart } }] }]
    more-responders: [{ at: target1After1, by: taro, choose: abort, leave: true, reason: it was the runbook }]
    expect: { outcome: aborted, asked: [wave1], ran: [target1/cordon] }
  - name: a person goes on in spite of an alert, and an alarm after the last wave holds the ring until it is over
    answers:
      target1After1: { alerts: [{ name: DiskFull }] }
      target3After2: [{ compositeAlarms: [{ alarmName: checkout }] }, {}]
    more-responders:
      - { at: target1After1, by: taro, choose: skip, reason: another cause }
      - { at: wave2, by: hanako, approve: true }
      - { at: target3After2, by: taro, choose: retry }
    expect: { outcome: done, states: { target1After1: skipped, target3After2: done } }
  - name: a wave whose alerts cannot be read does not begin
    answers: { target1Before: { error: denied } }
    more-responders: [{ at: target1Before, by: taro, choose: abort, reason: no right }]
    expect: { outcome: aborted, ran: [] }
