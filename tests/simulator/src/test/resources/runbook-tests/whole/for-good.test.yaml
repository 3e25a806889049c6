test: for-good
given:
  params: { node: n1 }
  answers:
    node-not-ready: { holds: true }
    before: { name: n1, created: now-1h }
    after: { name: n1, unschedulable: true, created: now-1h }
    fleet/others: { items: [ { name: n2, ready: true } ] }
  responders:
    - { at: gone, by: hanako, approve: true }
    - { at: gone, by: jun, approve: true }
cases:
  - name: who approves what cannot be taken back types the name of the target
    expect: { outcome: done, ran: [gone], inputs: { gone: { node: n1 } } }
  - name: the guard's own read keeps it from happening
    answers: { fleet/others: { items: [] } }
    more-responders:
      - { at: gone, by: hanako, choose: abort }
    expect: { outcome: aborted, ran: [] }
  - name: an old node is told by its age
    answers:
      before: { name: n1, created: now-3d }
    more-responders:
      - { at: assert-1, by: hanako, choose: abort, leave: true }
    expect: { outcome: aborted, ran: [gone] }
  - name: a pause keeps the question
    responders:
      - { at: gone, by: hanako, pause: 20m }
      - { at: gone, by: hanako, approve: true }
      - { at: gone, by: jun, approve: true }
    expect: { outcome: done, ran: [gone] }
  - name: a run that is not held is aborted
    responders:
      - { at: gone, by: hanako, choose: abort, reason: Not today. }
    expect: { outcome: aborted, message: Not today., ran: [] }
  - name: an alert of a node starts it there
    alert: { name: KubeNodeNotReady, labels: { cluster: prod-a, node: n1 } }
    expect: { starts: { target: prod-a, start: execute, params: { node: n1 } } }
  - name: an alert without its node starts nothing, and says why
    alert: { name: KubeNodeNotReady, labels: { cluster: prod-a } }
    expect: { starts: false, message: the alert has no label "node" }
  - name: another alert starts nothing
    alert: { name: Watchdog, labels: { cluster: prod-a } }
    expect: { starts: false }
