runbook: pause
title: Pause the queue
category: queue
owner: "@sre"
target: none
lock: queue
steps:
  - id: pause
    gate: Pause the queue?
    action: script.run
    with: { runner: local, script: git pull && ./pause.sh }
    undo:
      - action: script.run
        with: { runner: local, script: psql -f "$APP/resume.sql" }
