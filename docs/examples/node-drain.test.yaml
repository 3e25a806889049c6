test: node-drain
given:
  target: { name: prod-a }
  params: { node: n1 }
  answers:
    drain: { evictedCount: 2 }
    others: { items: [ { name: n1 }, { name: n2, ready: true } ] }
  responders:
    - { at: drain, by: hanako, approve: true, after: 2m }
cases:
  - name: diagnose changes nothing
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [], asked: [] }
  - name: a node is emptied once a person agrees
    expect:
      outcome: done
      asked: [drain]
      ran: [aside, drain]
      within: 5m
  - name: a refused drain puts the node back
    answers:
      drain: { error: denied }
    responders:
      - { at: drain, by: hanako, approve: true }
      - { at: drain, by: taro, choose: abort, reason: no right to evict }
    expect: { outcome: aborted, ran: [aside], undone: [aside] }
  - name: a pod that a budget keeps holds the run until it is gone
    answers:
      drain:
        - blocked: [ { namespace: shop, pod: db-0, budget: db, reason: the budget allows no disruption } ]
        - { evictedCount: 1 }
    responders:
      - { at: drain, by: hanako, approve: true }
      - { at: assert-1, by: hanako, choose: retry, after: 5m }
    expect: { outcome: done, ran: [aside, drain, drain] }
  - name: a worker that dies in the middle of the drain drains on
    answers:
      drain: { crash: after }
    expect: { outcome: done, ran: [aside, drain] }
