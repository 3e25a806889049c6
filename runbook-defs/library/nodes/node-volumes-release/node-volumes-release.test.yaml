test: node-volumes-release
given:
  target: { name: prod-a }
  params: { node: n1 }
  answers:
    node-not-ready/node: { ready: false }
    node: { instanceId: i-1 }
    aws.call: { reservations: [{ instances: [{ state: { name: stopped } }] }] }
    record: {}
    detached: [{ items: [{ nodeName: n1 }] }, { items: [{ nodeName: n2 }] }]
  responders: [{ at: taint, by: hanako, approve: true }, { at: taint, by: taro, approve: true }]
cases:
  - name: diagnose changes nothing
    mode: diagnose
    responders: []
    expect: { outcome: done, message: i-1 of n1 is stopped, ran: [] }
  - name: a stopped node is marked out of service
    expect: { outcome: done, verified: false, ran: [taint], states: { track: done } }
  - name: an instance that EC2 does not show is not taken for stopped
    answers: { power: {} }
    responders: []
    expect: { outcome: refused, message: two writers, ran: [] }
  - name: an instance that was started before approval is left alone
    answers: { instance-is-off/instance: { reservations: [{ instances: [{ state: { name: pending } }] }] } }
    more-responders: [{ at: taint, by: taro, choose: abort, reason: it boots }]
    expect: { outcome: aborted, ran: [] }
  - name: a node that is Ready again needs nothing
    answers: { node-not-ready/node: [{ ready: false }, { ready: true }] }
    expect: { outcome: no-action, message: Ready again, ran: [] }
  - name: an abort takes the taint away
    answers: { detached: { error: denied } }
    more-responders: [{ at: detached, by: taro, choose: abort, reason: cannot be verified }]
    expect: { outcome: aborted, undone: [taint] }
