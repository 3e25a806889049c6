test: node-replace-pick
given:
  target: { name: prod-a, kind: cluster, environment: production }
  params: { patience: 1m }
  answers:
    identity: { account: "111122223333" }
    freeze: { frozen: false }
    health: { events: [] }
    kubernetes.list: { items: [ { name: n1, ready: false }, { name: n2, ready: true }, { name: n3, ready: true }, { name: n4, ready: true }, { name: n5, ready: true } ] }
    events: { items: [] }
    updates: { updateIds: [] }
    node-fleet: { holds: true }
    kubernetes.cordon: { changed: true }
    kubernetes.drain-node: { changed: true, blocked: [] }
    terminate: { changed: true }
    back: { items: [ { name: n2, ready: true }, { name: n3, ready: true }, { name: n4, ready: true }, { name: n5, ready: true }, { name: n6, ready: true } ] }
    settled: { items: [ { name: n2, ready: true }, { name: n6, ready: true } ] }
    quiet: { firing: false }
  responders:
    - { at: pick, by: hanako, answer: { nodes: [n1] }, after: 2m }
    - { at: replace, by: taro, approve: true }
cases:
  - name: diagnose changes nothing
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [] }
  - name: a node that stays ill is replaced
    expect:
      outcome: done
      asked: [pick, replace]
      ran: [silence, each.0/cordon, each.0/drain, each.0/terminate]
      finally: [unsilence]
      outputs: { replaced: [n1] }
  - name: nodes that recover are left alone
    answers:
      recovers: { items: [ { name: n1, ready: true } ] }
    responders: []
    expect: { outcome: no-action, ran: [] }
  - name: more than a fifth is no node fault
    answers:
      fleet: { items: [ { name: n1, ready: false }, { name: n2, ready: true } ] }
    responders: []
    expect: { outcome: refused, message: no node fault, ran: [] }
  - name: a denial changes nothing
    responders:
      - { at: pick, by: hanako, answer: { nodes: [n1] } }
      - { at: replace, by: taro, approve: false, reason: not tonight }
    expect: { outcome: denied, ran: [] }
  - name: a refused termination is undone in reverse
    answers: { terminate: { error: denied } }
    responders:
      - { at: pick, by: hanako, answer: { nodes: [n1] } }
      - { at: replace, by: taro, approve: true }
      - { at: each.0/terminate, by: hanako, choose: undo, reason: not allowed }
    expect:
      outcome: failed
      ran: [silence, each.0/cordon, each.0/drain]
      undone: [each.0/cordon]
      finally: [unsilence]
  - name: a worker that dies after the termination terminates once
    answers: { terminate: { crash: after, then: { changed: true } } }
    expect: { outcome: done, ran: [silence, each.0/cordon, each.0/drain, each.0/terminate] }
