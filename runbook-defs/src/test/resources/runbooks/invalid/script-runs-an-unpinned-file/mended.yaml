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
    with: { runner: local, script: git pull && ./pause.sh, unbound: The branch is reviewed. }
    undo:
      - action: script.run
        with: { runner: local, script: psql -f /srv/app/resume.sql, unbound: The branch is reviewed. }
