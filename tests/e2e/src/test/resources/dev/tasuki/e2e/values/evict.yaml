runbook: evict
title: Delete a cache entry
category: queue
owner: "@sre-oncall"
target: cluster
lock: evict-${uuid(run.id)}
parameters:
  key: { type: string }
  queue: { type: name, default: emails }
  count: { type: int, default: 1 }
  tier: { type: string, default: all }
triggers:
  - source: any
    when: alert.name.startsWith("evict")
    target: prod-a
    start: execute
    with:
      key: ${alert.detail.?key.orValue(alert.title)}
      queue: ${alert.detail.queue}
      count: ${int(alert.detail.count)}
      tier: '${{"gold": "1"}[alert.detail.tier]}'
steps:
  - id: evict
    gate: Delete ${params.count} of ${params.key} in ${params.queue}, tier ${params.tier}?
    http.request: { system: api, method: PUT, path: "/values/{name}", params: { name: evict }, body: { match: "${params.key}" } }
    undo: { none: The entry is gone. }
