test: db-reader-create
given:
  params: { user: reports, host: app-1.example.com }
  responders: [{ at: grant, by: hanako, approve: true }]
cases:
  - name: the host gets the new password
    answers:
      create: { exitCode: 0 }
    expect: { outcome: done, ran: [create, deliver] }
  - name: nothing is delivered if the user exists
    answers:
      create: { exitCode: 3 }
    more-responders: [{ at: create, by: taro, choose: abort, reason: the name is taken }]
    expect: { outcome: aborted, ran: [] }
