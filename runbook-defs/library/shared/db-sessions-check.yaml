block: db-sessions-check
title: Check the locks and connections of the database
summary: >-
  Reads the databases that tasuki.yml declares. If sessions block or fill one, it ends the run with that finding, and proposes
  db-sessions-end. If a database cannot be read, the run goes on.
parameters:
  database: { type: string, default: "", max: 63, description: Its name; empty for any }
  namespace: { type: string, default: "", max: 63, description: A namespace that uses it; empty for any }
  workload: { type: string, default: "", max: 320, description: What suffers }
steps:
  - id: sessions
    title: Find who holds the connections and locks
    action: sql.sessions
    with: { database: "${params.database}", namespace: "${params.namespace}" }
    timeout: 30s
    on-failure: continue
  - when: steps.sessions.cause.orValue("") != ""
    steps:
      - set: { db: steps.sessions.value() }
      - id: blocked
        when: size(vars.db.sessions) > 0
        finish:
          outcome: handed-over
          fix: End the sessions of ${vars.db.clients[0]}
          finding: { object: "${vars.db.database}", cause: "${vars.db.summary.en}", evidence: ["${vars.db.holders.en}"] }
          next: db-sessions-end
          with: { database: "${vars.db.database}", namespace: "${params.namespace}", workload: "${params.workload}" }
      - id: reported
        finish:
          outcome: handed-over
          finding: { object: "${vars.db.database}", cause: "${vars.db.summary.en}", evidence: ["${vars.db.holders.en}"] }
outputs:
  read: steps.sessions.database.orValue("") != ""
