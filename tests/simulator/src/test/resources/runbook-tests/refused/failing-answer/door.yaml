runbook: door
title: A sample
category: node
owner: "@sre"
target: cluster
steps:
  - id: door
    action: tcp.probe
    with: { host: db, port: 5432 }
  - finish: { outcome: done, message: "${steps.door.ok}" }
