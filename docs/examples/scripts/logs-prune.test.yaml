test: logs-prune
given:
  params: { host: app-1.example.com }
cases:
  - name: it waits until the disk has room
    answers:
      before: { outputs: { percent: 95 } }
      after: [{ outputs: { percent: 90 } }, { outputs: { percent: 40 } }]
    responders: [{ at: prune, by: hanako, approve: true }]
    expect: { outcome: done, ran: [prune] }
  - name: a disk with room is left alone
    answers:
      before: { outputs: { percent: 79 } }
    expect: { outcome: no-action, ran: [] }
