runbook: logs-prune
title: Delete old logs from a full disk
category: storage
owner: "@platform-sre"
target: account
lock: app-hosts
parameters:
  host: { type: string, description: The host whose disk is full }
  days: { type: int, default: 7, min: 1, description: How many days of logs to keep }
steps:
  - id: before
    action: script.read
    with: { runner: app-hosts, host: "${params.host}", file: disk-use.sh, outputs: { percent: int } }
  - when: steps.before.outputs.percent < 80
    finish: { outcome: no-action, message: "The disk is only ${steps.before.outputs.percent}% full." }
  - id: prune
    gate: The disk is ${steps.before.outputs.percent}% full. Delete logs older than ${params.days} days?
    action: script.run
    with:
      runner: app-hosts
      identity: app
      host: ${params.host}
      env: { DAYS: "${string(params.days)}" }
      script: find /var/log/app -maxdepth 1 -type f -name '*.log.*' -mmin "+$((DAYS * 1440))" -print -delete
    undo: { none: Deleted logs cannot be restored. }
  - id: after
    action: script.read
    with: { runner: app-hosts, host: "${params.host}", file: disk-use.sh, outputs: { percent: int } }
    until: result.outputs.percent < 80
    within: 5m
