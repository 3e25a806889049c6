test: family
given:
  responders: [{ at: well, by: hanako, answer: {}, after: 5m }]
cases:
  - name: the child does not wait for the lock
    expect: { outcome: done, ran: [own, child/first, child/second], within: 15m }
  - name: an abort cancels the child, which rolls back
    responders: [{ at: well, by: taro, choose: abort, after: 5m }]
    expect: { outcome: aborted, ran: [own, child/first], undone: [own], inputs: { child/first/undo: { node: n1 } } }
  - name: an abort that leaves everything reaches the child
    responders: [{ at: well, by: taro, choose: abort, leave: true, after: 5m }]
    expect: { outcome: aborted, ran: [own, child/first], undone: [] }
  - name: a timeout cancels the child
    params: { soak: 3h }
    expect: { outcome: failed, ran: [own, child/first], undone: [own] }
  - name: a pause reaches the child
    responders:
      - { at: well, by: taro, pause: 30m, after: 5m }
      - { at: well, by: hanako, answer: {}, after: 5m }
    expect: { outcome: done, ran: [own, child/first, child/second] }
  - name: an aborted child holds its parent
    answers: { child/second: { error: denied } }
    more-responders:
      - { at: child/second, by: taro, choose: abort }
      - { at: child, by: taro, choose: abort }
    expect: { outcome: aborted, ran: [own, child/first], undone: [own] }
