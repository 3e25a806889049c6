block: db-statements-check
title: Check the statements of the database
summary: >-
  Watches the databases that tasuki.yml declares. If a statement is repeated and slow, it ends the run with that finding.
  If a database cannot be read, the run goes on.
parameters:
  namespace: { type: name, description: A namespace that uses it }
steps:
  - id: watch
    title: Look for slow statements and table scans
    action: sql.statements
    with: { namespace: "${params.namespace}" }
    timeout: 1m
    on-failure: continue
  - when: steps.watch.cause.orValue("") != ""
    steps:
      - set: { db: steps.watch.value() }
      - id: slow
        finish:
          outcome: handed-over
          finding:
            object: ${vars.db.database}
            cause: ${vars.db.summary.en}
            evidence: ["${vars.db.evidence.en}"]
            advice: Check its plan with EXPLAIN, and whether an index for its conditions is missing.
outputs:
  note: >-
    translated(steps.watch.optMap(w, w.summary.en + " " + w.evidence.en)
    .orValue("The statements of the database could not be read."))
