test: audit-wish
given:
  target: { name: prod }
  params: { trail: main }
  answers:
    status: { isLogging: false }
    logs: [{ isLogging: false }, { isLogging: true }]
cases:
  - name: the trail logs again
    responders: [{ at: start, by: hanako, approve: true }]
    expect: { outcome: done, ran: [start] }
  - name: nothing is changed without an approval
    responders: [{ at: start, by: hanako, approve: false }]
    expect: { outcome: denied, ran: [] }
