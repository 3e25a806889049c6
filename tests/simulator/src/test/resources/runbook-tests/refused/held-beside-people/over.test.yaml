test: over
given: { target: { name: prod-a }, answers: { broken: { error: denied } } }
cases:
  - name: the run is over before somebody gives up its other branch
    responders:
      - { at: one, by: hanako, answer: {}, after: 10m }
      - { at: broken, by: taro, choose: abort, reason: no matter, after: 20m }
    expect: { outcome: done }
