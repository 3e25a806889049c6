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
    with: { runner: local, script: psql -c "call pause()" }
    undo:
      - action: script.run
        with: { runner: local, script: psql -c "call resume()" }
