test: spool-retry
cases:
  - name: each instance retries its files
    answers:
      fleet: { hosts: [i-0123456789abcdef0, i-0123456789abcdef1] }
    responders: [{ at: instances, by: hanako, approve: true }]
    expect: { outcome: done, ran: [instances.0/requeue, instances.1/requeue] }
  - name: finding no instance is not a success
    answers:
      fleet: { hosts: [] }
    expect: { outcome: refused }
