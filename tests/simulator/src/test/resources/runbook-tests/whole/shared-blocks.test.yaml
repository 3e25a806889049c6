test: shared-blocks
given:
  target: { name: prod-a }
  answers: { health: {}, alerts: {}, freeze: {}, trail: {}, nodes-mostly-ready/nodes: {}, no-production-fire/critical: {} }
  responders: [{ at: tell, by: hanako, approve: true }]
cases:
  - name: nothing has happened
    expect: { outcome: done, ran: [tell/say, tell/page], outputs: { around: [], latest: "-" } }
  - name: the newest change comes first, without reads
    answers:
      health: { events: [{ eventTypeCode: ISSUE }] }
      alerts: { names: [Ours] }
      trail:
        events:
          - { eventName: Describe, readOnly: "true" }
          - { eventName: Revoke, username: jiro, eventTime: "2026-01-05T08:00:00Z" }
    expect:
      outputs:
        around: [ISSUE, Ours]
        latest: 2026-01-05T08:00:00Z Revoke (jiro)
  - name: what is denied stops nothing, and is not taken for no change
    answers: { health: { error: denied }, trail: { error: denied }, say: { error: denied } }
    expect: { outcome: done, ran: [tell/page], outputs: { around: [], latest: "?" } }
  - name: a drill pages nobody
    drill: true
    expect: { ran: [tell/say] }
  - name: one ill node is never too many
    answers: { nodes-mostly-ready/nodes: { items: [{}, { ready: true }, { ready: true }, { ready: true }] } }
    expect: { outcome: done }
  - name: two ill nodes of four are too many
    answers: { nodes-mostly-ready/nodes: { items: [{}, {}, { ready: true }, { ready: true }] } }
    more-responders: [{ at: tell, by: taro, choose: abort, reason: the guard refuses }]
    expect: { outcome: aborted, ran: [] }
  - name: our own alert and that of another cluster do not count
    answers:
      no-production-fire/critical: { alerts: [{ name: Ours }, { name: Far, labels: { cluster: prod-b } }] }
    expect: { outcome: done }
  - name: another critical alert holds the run
    answers: { no-production-fire/critical: { alerts: [{ name: Near }] } }
    more-responders: [{ at: tell, by: taro, choose: abort, reason: the guard refuses }]
    expect: { outcome: aborted, ran: [] }
  - name: an Alertmanager that cannot be read is no proof of calm
    answers: { no-production-fire/critical: { error: denied } }
    more-responders: [{ at: tell, by: taro, choose: abort, reason: the guard refuses }]
    expect: { outcome: aborted, ran: [] }
  - name: without an Alertmanager in tasuki.yml the run goes on
    answers: { no-production-fire/critical: { error: invalid } }
    expect: { outcome: done }
