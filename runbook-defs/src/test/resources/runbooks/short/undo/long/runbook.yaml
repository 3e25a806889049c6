runbook: undo
title: undo
target: none
lock: undo
steps:
  - id: both
    gate: Go on?
    steps:
      - id: first
        action: script.run
        with: { runner: web, host: web-2, env: { A: a }, exitCodes: [0, 3], probe: applied, script: apply }
        undo:
          - action: script.run
            with: { runner: web, host: web-2, env: { A: a }, script: 'revert "${A}"' }
      - id: second
        action: script.run
        with: { runner: db, host: db-1, env: { B: b }, script: migrate }
        undo:
          - action: script.run
            with: { runner: db, host: db-1, env: { B: b }, script: rollback }
          - action: script.run
            with: { runner: local, script: notify }
