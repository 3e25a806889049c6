test: nested
given: { target: { name: prod-a }, answers: { deep: { error: not-found } } }
cases:
  - name: a branch in a branch is held beside two forms
    responders:
      - { at: first, by: hanako, answer: {}, after: 30m }
      - { at: last, by: hanako, answer: {}, after: 2h }
    expect: { outcome: done }
  - name: somebody gives it up a week after all others
    responders:
      - { at: first, by: hanako, answer: {}, after: 30m }
      - { at: last, by: hanako, answer: {}, after: 2h }
      - { at: deep, by: taro, choose: abort, reason: nobody knows it, after: 7d }
    expect: { outcome: done }
