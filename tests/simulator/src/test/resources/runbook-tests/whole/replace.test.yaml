test: replace-some
given:
  target: { name: prod-a }
  answers:
    fleet: { items: [ { name: n1 }, { name: n2, ready: true } ] }
    node-fleet: { holds: true }
    drain: {}
    settled: { items: [ { ready: true } ] }
    looked/pods: { items: [ {} ] }
  responders:
    - { at: pick, by: hanako, answer: { nodes: [n1, n2] }, after: 2m }
    - { at: replace, by: taro, approve: true }
    - { at: looked/ok, by: hanako, answer: { fine: true } }
cases:
  - name: both are drained
    expect:
      outcome: done
      asked: [pick, replace, looked/ok]
      ran: [silence, each.0/cordon, each.0/drain, each.1/cordon, each.1/drain]
      finally: [unsilence]
      outputs: { replaced: [n1, n2] }
      states: { each.0: done, each.1/drain: done }
  - name: the second is blocked and everything is taken back
    answers:
      each.1/drain: { blocked: [ { namespace: shop, pod: api } ] }
    responders:
      - { at: pick, by: hanako, answer: { nodes: [n1, n2] }, after: 2m }
      - { at: replace, by: taro, approve: true }
      - { at: each.1/assert-1, by: hanako, choose: abort, reason: blocked }
    expect:
      outcome: aborted
      ran: [silence, each.0/cordon, each.0/drain, each.1/cordon, each.1/drain]
      undone: [each.1/cordon, each.0/cordon]
      finally: [unsilence]
  - name: a fleet that cannot spare a node any more holds
    answers: { node-fleet: [ { holds: true }, { holds: true }, { holds: false } ] }
    responders:
      - { at: pick, by: hanako, answer: { nodes: [n1, n2] }, after: 2m }
      - { at: replace, by: taro, approve: true }
      - { at: each.1/drain, by: hanako, choose: abort, reason: too few }
    expect:
      outcome: aborted
      ran: [silence, each.0/cordon, each.0/drain, each.1/cordon]
      undone: [each.1/cordon, each.0/cordon]
      finally: [unsilence]
  - name: an undo that fails is a debt
    answers:
      each.1/drain: { error: denied }
      each.0/cordon/undo: { error: denied }
    responders:
      - { at: pick, by: hanako, answer: { nodes: [n1, n2] } }
      - { at: replace, by: taro, approve: true }
      - { at: each.1/drain, by: hanako, choose: abort, reason: no }
      - { at: each.0/cordon/undo, by: hanako, choose: abort, leave: true, reason: leave it }
    expect: { outcome: aborted, undone: [each.1/cordon], failed-rollbacks: [each.0/cordon], finally: [unsilence] }
