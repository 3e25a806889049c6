test: zones
given: { target: { name: prod-a } }
cases:
  - name: an optional that nobody opened counts as its value
    answers: { one: { zone: a } }
    expect: { outcome: done, message: "In n1a, n2a." }
  - name: it is compared by its value
    answers: { one: { zone: closed } }
    expect: { outcome: refused, message: The zone is closed. }
  - name: an absent one in the last message does not hold the run
    answers: { one: { error: denied } }
    expect: { outcome: done, message: In (?). }
