runbook: tidy
title: Delete old files
category: node
owner: "@sre-oncall"
target: cluster
lock: files
parameters:
  area: { type: name }
  days: { type: int, min: 3, max: 30, default: 7 }
triggers:
  - { source: schedule, cron: "0 3 1 7 *", zone: UTC, target: prod-a, with: { area: logs }, start: execute }
steps:
  - id: prune
    title: Delete old files
    gate: Delete them?
    action: script.run
    with:
      runner: web
      host: app-1
      env: { AREA: "${params.area}", DAYS: "${string(params.days)}" }
      script: |
        set -eu
        find "/var/$AREA" -mtime "+$DAYS" -delete
    undo: { none: They are gone. }
