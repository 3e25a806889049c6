runbook: db-sessions-end
title: End the sessions that block or fill a database
category: databases
owner: "@platform-sre"
summary: >-
  For a PostgreSQL or MySQL under "databases" in tasuki.yml. Shows which workloads hold its connections and its blocking locks.
  After approval, it ends the sessions that others wait for, and their transactions are rolled back. If nearly all connections are
  in use, it ends up to 50 idle ones of the workload that has the most. It leaves a session alone that has moved on meanwhile.
  You must stop or correct that workload yourself, or it may do the same again. Slow queries need manual work.
symptoms:
  - queries wait for a lock
  - idle in transaction
  - connection pool is exhausted
target: cluster
lock: database/${params.database}
premise:
  - db-sessions-harm: { database: "${params.database}" }
parameters:
  database: { type: name, description: Its name in tasuki.yml }
  namespace: { type: string, default: "", max: 63, description: Where the harm is measured; empty for the first that uses the database }
  workload: { type: string, default: "", max: 320, description: "What suffers, such as Service/api; empty for the whole namespace" }
  steady: { type: duration, default: 2m, min: 5s, max: 1h, description: How long the cause must stay gone }

preflight:
  - id: db
    title: Find who holds the connections and locks
    action: sql.sessions
    with: { database: "${params.database}" }
    evidence: The sessions before any is ended
  - id: declared
    assert: steps.db.database != ""
    message: ${steps.db.summary.en}

decide:
  - id: calm
    when: steps.db.cause == ""
    finish: { outcome: no-action, message: "${steps.db.summary.en} ${steps.db.holders.en}" }
  - id: manual
    when: size(steps.db.sessions) == 0
    finish:
      outcome: handed-over
      finding:
        object: ${params.database}
        cause: ${steps.db.summary.en}
        evidence: ["${steps.db.holders.en}"]
        advice: No session can be ended. The database has no change-login in tasuki.yml, or no session is known to block or to idle.
  - id: finding
    when: run.mode == "diagnose"
    finish:
      outcome: done
      fix: End the sessions of ${steps.db.clients[0]}
      finding: { object: "${params.database}", cause: "${steps.db.summary.en}", evidence: ["${steps.db.holders.en}"] }

act:
  - id: end
    title: End the sessions
    gate: End ${counted(size(steps.db.sessions), "database session")} of ${listed(take(steps.db.clients, 3), "nobody")}? What is not committed is lost.
    action: sql.end-sessions
    with: { database: "${params.database}", sessions: "${steps.db.sessions}", readAt: "${steps.db.at}" }
    undo: { none: An ended session cannot be resumed. Its program has to connect again. }

verify:
  - id: freed
    title: No lock blocks, and connections are free
    action: sql.sessions
    with: { database: "${params.database}" }
    until: result.database != "" && result.cause == ""
    status: ${result.summary.en}
    every: 5s
    stable: ${params.steady}
    within: ${params.steady + duration("5m")}
  - id: harm
    run: harm-is-gone
    with: { namespace: "${listed(params.namespace, steps.db.namespace)}", workload: "${params.workload}", steady: "${params.steady}" }
  - id: fixed
    finish:
      outcome: done
      verified: ${steps.harm.gone}
      message: ${steps.freed.summary.en} ${steps.harm.summary.en} Check ${steps.db.clients[0]}, which may do the same again.
