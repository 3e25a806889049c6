runbook: sync-restore
title: Resume a sync
category: release
owner: "@platform-sre"
target: cluster
temporary: The sync of ${params.name} on ${target.name} is paused
parameters:
  name: { type: name }
steps:
  - wait: 1h
