runbook: undo
runner: web
host: web-1
steps:
  - id: both
    gate: Go on?
    steps:
      - id: first
        script.run: apply
        with: { host: web-2, env: { A: a }, exitCodes: [0, 3], probe: applied }
        undo: revert "${A}"
      - id: second
        action: script.run
        with: { runner: db, host: db-1, env: { B: b }, script: migrate }
        undo:
          - script.run: rollback
          - action: script.run
            with: { runner: local, script: notify }
