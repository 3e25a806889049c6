test: node-taint-remove
given:
  target: { name: prod-a }
  params: { node: n1 }
  answers:
    before: { spec: { taints: [{ key: node.kubernetes.io/out-of-service, value: nodeshutdown, effect: NoExecute }] } }
    node-is-repaired/node: { ready: true, readySince: now-1h }
    node-is-repaired/volumes: { items: [{ nodeName: n2 }] }
    serves: { ready: true }
  responders: [{ at: untaint, by: hanako, approve: true }, { at: untaint, by: jiro, approve: true }]
cases:
  - name: diagnose says what it would remove
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [], message: would remove the taint }
  - name: the only taint is removed with its list
    expect: { outcome: done, ran: [remove], inputs: { remove: { to: "" } } }
  - name: other taints stay
    answers:
      before: { spec: { taints: [{ key: db, effect: NoSchedule }, { key: node.kubernetes.io/out-of-service, value: nodeshutdown, effect: NoExecute }] } }
    expect: { outcome: done, inputs: { remove: { to: '[{"effect":"NoSchedule","key":"db"}]' } } }
  - name: a taint that somebody has given another value is left alone
    answers: { before: { spec: { taints: [{ key: node.kubernetes.io/out-of-service, value: repair, effect: NoExecute }] } } }
    responders: []
    expect: { outcome: no-action, ran: [] }
  - name: a volume that is still attached keeps the taint
    answers: { node-is-repaired/volumes: { items: [{ nodeName: n1 }] } }
    responders: []
    expect: { outcome: no-action, ran: [], message: is still attached }
  - name: a node that has flapped during the approval keeps the taint
    answers: { node-is-repaired/node: [{ ready: true, readySince: now-1h }, { ready: true, readySince: now-1m }] }
    expect: { outcome: no-action, ran: [], message: not for long enough }
  - name: a node that fails again holds the run, and an abort does not put the taint back
    answers: { serves: { ready: false } }
    more-responders: [{ at: serves, by: taro, choose: abort, reason: it is replaced }]
    expect: { outcome: aborted, ran: [remove], undone: [] }
