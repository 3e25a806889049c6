test: multi-cluster-traffic-failover
given:
  target: { name: prod-b }
  params: { zone: Z1, name: api.example.com, from: tokyo, to: osaka, namespace: shop, deployment: api, pods: 6 }
  answers:
    records:
      resourceRecordSets:
        - { name: api.example.com., type: A, setIdentifier: osaka, weight: 100 }
        - { name: api.example.com., type: A, setIdentifier: tokyo, weight: 200 }
        - { name: www.example.com., type: A, setIdentifier: tokyo, weight: 7 }
    here: { replicas: 2, availableReplicas: 2 }
    kubernetes.get: { replicas: 6, availableReplicas: 6 }
  responders:
    - { at: grow, by: hanako, approve: true }
    - { at: shift, by: hanako, approve: true }
    - { at: shift, by: taro, approve: true }
cases:
  - name: diagnose shows weights and pods
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [], message: "weight 200, and osaka 100. prod-b has 2 of the 6" }
  - name: pods come before traffic
    expect: { outcome: done, verified: false, ran: [grow, shift], states: { track: done }, inputs: { shift: { to: { tokyo: 0, osaka: 255 } } } }
  - name: traffic goes back only when a responder orders it
    answers: { bears: { error: denied } }
    more-responders: [{ at: bears, by: taro, choose: undo, reason: errors }, { at: shift/undo, by: taro, choose: retry }]
    expect: { undone: [shift] }
  - name: pods that went before approval keep the traffic away
    answers: { traffic-has-room/heir: { availableReplicas: 2 } }
    more-responders: [{ at: shift, by: taro, choose: abort, reason: scaled down }]
    expect: { outcome: aborted, ran: [grow] }
  - name: traffic that has moved needs nothing
    answers:
      records:
        resourceRecordSets: [{ name: api.example.com., type: A, setIdentifier: osaka }, { name: api.example.com., type: A, setIdentifier: tokyo }]
    responders: []
    expect: { outcome: no-action, ran: [] }
  - name: someone moves it before approval
    answers:
      traffic-still-there/latest/records: [{ resourceRecordSets: [{ name: api.example.com., type: A, setIdentifier: tokyo, weight: 1 }] }, {}]
    responders: [{ at: grow, by: hanako, approve: true }]
    expect: { outcome: no-action, ran: [], message: no traffic any more }
  - name: a switch that is meant to stay is not tracked
    params: { permanent: true }
    expect: { outcome: done, states: { track: skipped } }
