# yaml-language-server: $schema=../runbook.schema.json
runbook: free-disk
title: Free disk space on a host
owner: "@sre"
lock: hosts/${params.host}

parameters:
  host: { type: name, description: The host whose disk is full }
  days: { type: int, default: 7, min: 3, description: Logs older than this many days are deleted }

steps:
  - id: prune
    title: Delete old logs
    gate: Delete the logs on ${params.host} that are older than ${params.days} days?
    script.run:
      runner: app-hosts
      host: ${params.host}
      env: { DIR: /var/log/app, DAYS: "${params.days}" }
      file: scripts/prune-logs.sh
    undo: { none: The logs are also in the archive. }
