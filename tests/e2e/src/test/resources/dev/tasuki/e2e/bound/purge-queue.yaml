runbook: purge-queue
title: Purge a queue
category: queue
owner: "@sre-oncall"
target: cluster
lock: purge-queue
triggers:
  - { source: any, when: 'alert.name == "QueueOld"', target: prod-a, start: execute }
steps:
  - id: purge
    gate: Purge the queue?
    http.request: { system: api, method: PUT, path: "/values/{name}", params: { name: queue }, body: { enabled: false } }
    undo: { none: The messages are gone. }
