test: db-sessions-end
given:
  params: { database: orders }
  answers:
    sql.sessions:
      { database: orders, namespace: shop, cause: locks, sessions: [4711-7f3a], clients: [Job/backfill], at: "2026-01-05T09:00:00Z",
        summary: { en: Job/backfill holds a lock. } }
    freed: { database: orders }
    kubernetes.recovery: { gone: true, by: alert }
  responders: [{ at: end, by: hanako, approve: true }]
cases:
  - name: diagnose names who holds the lock
    mode: diagnose
    responders: []
    expect: { outcome: done, ran: [], message: Job/backfill holds a lock }
  - name: one approval ends exactly the sessions that were read
    expect: { outcome: done, ran: [end], inputs: { end: { sessions: [4711-7f3a], readAt: "2026-01-05T09:00:00Z" } } }
  - name: a lock that is released before the approval ends the run
    answers: { db-sessions-harm/latest: [{ cause: locks }, { summary: { en: No lock blocks. } }] }
    expect: { outcome: no-action, ran: [] }
  - name: a new session that takes the lock is not ended
    answers: { freed: { database: orders, cause: locks, sessions: [4712-aaaa] } }
    more-responders: [{ at: freed, by: taro, choose: abort, reason: the Job is deleted by hand }]
    expect: { outcome: aborted, ran: [end], undone: [] }
  - name: a healthy database is left alone
    answers: { db: { database: orders } }
    responders: []
    expect: { outcome: no-action, ran: [] }
  - name: one that is not declared is not called healthy
    answers: { db: {} }
    responders: []
    expect: { outcome: refused, ran: [] }
  - name: without a session to end, it hands over
    answers: { db: { database: orders, cause: connections, summary: { en: It is full. } } }
    responders: []
    expect: { outcome: handed-over, ran: [], message: change-login }
  - name: a harm that outlasts the lock is handed over
    answers: { kubernetes.recovery: { remains: true, by: errors } }
    expect: { outcome: handed-over, ran: [end], message: did not remove the harm }
