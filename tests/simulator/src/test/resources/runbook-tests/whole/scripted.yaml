runbook: scripted
title: A script that changes something
category: node
owner: "@sre"
target: cluster
lock: app
steps:
  - id: restart
    gate: Restart the app?
    action: script.run
    with: { runner: hosts, script: systemctl restart app }
    undo: { none: It runs again. }
  - { id: back, action: tcp.probe, with: { host: app, port: 80 }, until: result.ok, within: 5m }
