runbook: tidy
title: Tidy up
category: node
owner: "@sre"
target: cluster
lock: nodes
guards: [calm]
premise: [needed]
parameters:
  node: { type: name }
  days: { type: int, default: 7, min: 3, max: 30 }
  area: { type: string, default: logs, choices: [logs, cache] }
limits:
  fewest: { type: int, default: 1, min: 1, max: 9, description: The fewest nodes }
triggers:
  - { source: schedule, cron: "0 3 * * *", zone: UTC, target: lab, with: { node: n1 }, start: diagnose }
steps:
  - { id: nodes, title: The nodes, action: kubernetes.list, with: { kind: Node } }
  - { assert: size(steps.nodes.items) >= limits.fewest, message: Too few nodes. }
  - id: work
    gate: { ask: "Tidy up?", approvers: ["@dba"] }
    steps:
      - { id: aside, action: kubernetes.cordon, with: { node: "${params.node}" } }
      - id: prune
        action: script.run
        with:
          runner: hosts
          identity: app
          env: { DAYS: "${params.days}", AREA: "${params.area}" }
          file: scripts/prune.sh
        undo: { none: They are in the archive. }
  - { id: back, run: put-back, with: { node: "${params.node}" } }
  - { id: next, run: inner }
  - { id: ready, action: kubernetes.get, with: { kind: Node, name: "${params.node}" }, until: result.ready, within: 5m }
