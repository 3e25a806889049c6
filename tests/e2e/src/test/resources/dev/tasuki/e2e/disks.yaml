runbook: disks
title: Report the disks
category: storage
owner: "@platform-sre"
target: cluster
parameters:
  hosts: { type: list, of: string, choices: [web-1, web-10, web-2], default: [web-1] }
  since: { type: timestamp, optional: true }
steps:
  - id: each
    foreach: { in: 'params.hosts + ["db-7.example.com"]', as: host }
    steps:
      - { id: read, set: { name: host } }
outputs:
  since: params.since.hasValue()
  disks: 'steps.each.map(it, {"host": it.item, "note": "=1+1"})'
